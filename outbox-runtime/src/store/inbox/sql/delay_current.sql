-- Returns each consumer's delay at the broker in milliseconds, from the last samples of the running instances. Those of
-- other instances count for 15 seconds, so that a restart does not hide a backlog.

-- on postgres, sqlite
SELECT consumer, max(at_broker)
FROM (
    SELECT *, row_number() OVER (PARTITION BY consumer, instance ORDER BY minute DESC) AS place
    FROM inbox_delay
    WHERE minute BETWEEN (extract(epoch FROM statement_timestamp()) / 60)::bigint - 2 -- only postgres
        AND (extract(epoch FROM statement_timestamp()) / 60)::bigint -- only postgres
    WHERE minute BETWEEN unixepoch() / 60 - 2 -- only sqlite
        AND unixepoch() / 60 -- only sqlite
) AS sample
WHERE place = 1 AND (
    sampled_at > statement_timestamp() - interval '15 seconds' -- only postgres
    OR instance IN (SELECT owner FROM outbox_lease WHERE ends_at > statement_timestamp()) -- only postgres
    sampled_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - 15000 -- only sqlite
    OR instance IN (SELECT owner FROM outbox_lease WHERE ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)) -- only sqlite
)
GROUP BY consumer

-- on mysql
SELECT consumer, max(at_broker)
FROM (
    SELECT inbox_delay.*, row_number() OVER (PARTITION BY consumer, instance ORDER BY minute DESC) AS place
    FROM inbox_delay
    WHERE minute BETWEEN unix_timestamp() DIV 60 - 2
        AND unix_timestamp() DIV 60
) AS sample
WHERE place = 1 AND (
    sampled_at > utc_timestamp(6) - INTERVAL 15 SECOND
    OR instance IN (SELECT owner FROM outbox_lease WHERE ends_at > utc_timestamp(6))
)
GROUP BY consumer
