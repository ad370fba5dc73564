-- ?1 the ends of intervals in Unix milliseconds, ?2 their length, ?3 maximum number of rows to read for each. Returns for
-- each end and consumer the number of its handled messages among the newest rows, and the time of the first.
SELECT given.value, handled.consumer, count(*), min(handled.processed_at)
FROM json_each(?1) AS given
CROSS JOIN inbox_message AS handled ON (handled.consumer, handled.idempotency_key) IN (
    SELECT consumer, idempotency_key FROM inbox_message
    WHERE processed_at > given.value - ?2 AND processed_at <= given.value
    ORDER BY processed_at DESC
    LIMIT ?3
)
GROUP BY 1, 2
