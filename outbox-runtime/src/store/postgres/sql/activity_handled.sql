-- $1 the ends of intervals in Unix milliseconds, $2 their length, $3 maximum number of rows to read for each. Returns for
-- each end and consumer the number of its handled messages among the newest rows, and the time of the first.
SELECT given.until, handled.consumer, count(*), floor(extract(epoch FROM min(handled.processed_at)) * 1000)::bigint
FROM unnest($1::bigint[]) AS given (until)
CROSS JOIN LATERAL (
    SELECT consumer, processed_at FROM inbox_message
    WHERE processed_at > to_timestamp((given.until - $2::bigint) / 1000.0) AND processed_at <= to_timestamp(given.until / 1000.0)
    ORDER BY processed_at DESC
    LIMIT $3
) AS handled
GROUP BY 1, 2
