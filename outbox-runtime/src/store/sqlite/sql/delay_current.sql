-- Returns each consumer's delay at the broker in milliseconds, from the last samples of the running instances. Those of
-- other instances count for 15 seconds, so that a restart does not hide a backlog.
SELECT consumer, max(at_broker)
FROM (
    SELECT *, row_number() OVER (PARTITION BY consumer, instance ORDER BY minute DESC) AS place
    FROM inbox_delay
    WHERE minute BETWEEN unixepoch() / 60 - 2
        AND unixepoch() / 60
) AS sample
WHERE place = 1 AND (
    sampled_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - 15000
    OR instance IN (SELECT owner FROM outbox_lease WHERE ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER))
)
GROUP BY consumer
