-- Returns each consumer or NULL for the relay, its recent messages, and the milliseconds that they cover. That is the
-- last minute, or less if it has 10,000 rows or more. The last column is the age of the oldest of them.

-- on postgres
WITH published AS MATERIALIZED (
    SELECT newest.messages, (extract(epoch FROM statement_timestamp() - newest.published_at) * 1000)::bigint AS age
    FROM (SELECT messages, published_at FROM outbox_journal ORDER BY id DESC LIMIT 10000) AS newest
    WHERE newest.published_at > statement_timestamp() - interval '1 minute'
),
handled AS MATERIALIZED (
    SELECT consumer, (extract(epoch FROM statement_timestamp() - processed_at) * 1000)::bigint AS age
    FROM inbox_message
    WHERE processed_at > statement_timestamp() - interval '1 minute'
    ORDER BY processed_at DESC
    LIMIT 10000
)
SELECT consumer, count(*), (SELECT CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END FROM handled), max(age)
FROM handled
GROUP BY consumer
UNION ALL
SELECT NULL, coalesce(sum(messages), 0), CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END, 0
FROM published

-- on sqlite
WITH published AS MATERIALIZED (
    SELECT newest.messages, CAST(unixepoch('subsec') * 1000 AS INTEGER) - newest.published_at AS age
    FROM (SELECT messages, published_at FROM outbox_journal ORDER BY id DESC LIMIT 10000) AS newest
    WHERE newest.published_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - 60000
),
handled AS MATERIALIZED (
    SELECT consumer, CAST(unixepoch('subsec') * 1000 AS INTEGER) - processed_at AS age
    FROM inbox_message
    WHERE processed_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - 60000
    ORDER BY processed_at DESC
    LIMIT 10000
)
SELECT consumer, count(*), (SELECT CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END FROM handled), max(age)
FROM handled
GROUP BY consumer
UNION ALL
SELECT NULL, coalesce(sum(messages), 0), CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END, 0
FROM published

-- on mysql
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
SELECT consumer, count(*), (SELECT CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END FROM handled), max(age)
FROM handled
GROUP BY consumer
UNION ALL
SELECT NULL, coalesce(sum(messages), 0), CASE WHEN count(*) < 10000 THEN 60000 ELSE max(age) END, 0
FROM published
