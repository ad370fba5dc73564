-- $1 the ends of intervals in Unix milliseconds, $2 their length, $3 maximum number of rows to read for each. Returns for
-- each end and consumer the number of its handled messages among the newest rows, and the time of the first.

-- on postgres
SELECT given.until, handled.consumer, count(*), floor(extract(epoch FROM min(handled.processed_at)) * 1000)::bigint
FROM unnest($1::bigint[]) AS given (until)
CROSS JOIN LATERAL (
    SELECT consumer, processed_at FROM inbox_message
    WHERE processed_at > to_timestamp((given.until - $2::bigint) / 1000.0) AND processed_at <= to_timestamp(given.until / 1000.0)
    ORDER BY processed_at DESC
    LIMIT $3
) AS handled
GROUP BY 1, 2

-- on sqlite
SELECT given.value, handled.consumer, count(*), min(handled.processed_at)
FROM json_each(?1) AS given
CROSS JOIN inbox_message AS handled ON (handled.consumer, handled.idempotency_key) IN (
    SELECT consumer, idempotency_key FROM inbox_message
    WHERE processed_at > given.value - ?2 AND processed_at <= given.value
    ORDER BY processed_at DESC
    LIMIT ?3
)
GROUP BY 1, 2

-- on mysql
SELECT value FROM rows_of(?1) AS given;
-- @each
SELECT ?found.value + 0, consumer, count(*), min(processed_at)
FROM (
    SELECT consumer, processed_at FROM inbox_message
    WHERE processed_at > TIMESTAMP '1970-01-01 00:00:00' + INTERVAL (?found.value - ?2) * 1000 MICROSECOND
        AND processed_at <= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?found.value * 1000 MICROSECOND
    ORDER BY processed_at DESC LIMIT ?3
) AS handled
GROUP BY consumer
