-- $1 maximum number. Returns the final failures of the last 24 hours, the newest first: id, consumer, time and error.
--
-- No index has them in the order of time, so two limited lookups find the candidates. The newest discards can all be an
-- operator's, and the highest ids leave out a message that was parked long before it failed.

-- on postgres
SELECT
    parked.id, parked.consumer, parked.discarded_at,
    coalesce((SELECT cause FROM outbox_parked_attempt WHERE parked_id = parked.id ORDER BY id DESC LIMIT 1), '')
FROM (
    (
        SELECT parked_id AS id FROM (SELECT * FROM inbox_failure ORDER BY parked_id DESC LIMIT 100000) AS highest
        WHERE is_final ORDER BY parked_id DESC LIMIT $1
    )
    UNION
    SELECT id FROM (
        SELECT id FROM outbox_parked_message WHERE discarded_at > statement_timestamp() - interval '24 hours'
        ORDER BY discarded_at DESC LIMIT $1
    ) AS newest
    WHERE (SELECT is_final FROM inbox_failure WHERE parked_id = newest.id)
) AS candidate
-- The limit keeps the planner from scanning the table.
CROSS JOIN LATERAL (SELECT id, consumer, discarded_at FROM outbox_parked_message WHERE id = candidate.id LIMIT 1) AS parked
WHERE parked.discarded_at > statement_timestamp() - interval '24 hours'
ORDER BY parked.discarded_at DESC, parked.id DESC
LIMIT $1

-- on sqlite, mysql
SELECT
    parked.id, parked.consumer, parked.discarded_at,
    coalesce((
        SELECT cause FROM outbox_parked_attempt
        FORCE INDEX (outbox_parked_attempt_of) -- only mysql
        WHERE parked_id = parked.id ORDER BY id DESC LIMIT 1
    ), '')
FROM (
    SELECT id FROM (
        SELECT parked_id AS id
        FROM (SELECT parked_id, is_final FROM inbox_failure ORDER BY parked_id DESC LIMIT 100000) AS highest
        WHERE is_final ORDER BY parked_id DESC LIMIT ?1
    ) AS by_id
    UNION
    SELECT id FROM (
        SELECT id FROM outbox_parked_message
        WHERE discarded_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - 86400000 -- only sqlite
        FORCE INDEX (outbox_parked_message_discarded) WHERE discarded_at > utc_timestamp(6) - INTERVAL 24 HOUR -- only mysql
        ORDER BY discarded_at DESC LIMIT ?1
    ) AS newest
    WHERE (SELECT is_final FROM inbox_failure WHERE parked_id = newest.id)
) AS candidate
CROSS JOIN outbox_parked_message AS parked ON parked.id = candidate.id -- only sqlite
WHERE +parked.discarded_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - 86400000 -- only sqlite
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = candidate.id -- only mysql
WHERE parked.discarded_at > utc_timestamp(6) - INTERVAL 24 HOUR -- only mysql
ORDER BY parked.discarded_at DESC, parked.id DESC
LIMIT ?1
