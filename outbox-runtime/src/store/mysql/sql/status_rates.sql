-- Returns each consumer or NULL for the relay, its recent messages, and the milliseconds that they cover. That is the
-- last minute, or less if it has 10,000 rows or more.
WITH published AS (
    SELECT newest.messages, timestampdiff(MICROSECOND, newest.published_at, utc_timestamp(6)) DIV 1000 AS age
    FROM (SELECT messages, published_at FROM outbox_journal ORDER BY id DESC LIMIT 10000) AS newest
    WHERE newest.published_at > utc_timestamp(6) - INTERVAL 60 SECOND
),
handled AS (
    SELECT consumer, timestampdiff(MICROSECOND, processed_at, utc_timestamp(6)) DIV 1000 AS age
    FROM inbox_message
    WHERE processed_at > utc_timestamp(6) - INTERVAL 60 SECOND
    ORDER BY processed_at DESC
    LIMIT 10000
)
SELECT consumer, count(*), (SELECT CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END FROM handled)
FROM handled
GROUP BY consumer
UNION ALL
SELECT NULL, coalesce(sum(messages), 0), CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END
FROM published
