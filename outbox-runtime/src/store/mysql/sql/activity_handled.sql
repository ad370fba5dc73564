-- ?1 the ends of intervals in Unix milliseconds, ?2 their length, ?3 maximum number of rows to read for each. Returns
-- for each end and consumer the number of its handled messages among the newest rows, and the time of the first.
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
