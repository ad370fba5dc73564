-- $1 consumer, $2 when this service and $3 when the new one has added it to other consumers, or NULL. It fails on a
-- standby, which can lack keys. Returns:
--
-- 1. the number of its keys
-- 2. the parked messages that only wait for a program with the consumer, and that the new service gets
-- 3. its other parked messages, its running sagas and its unsettled calls
-- 4. when it last handled a message
-- 5. the time of the newest event that a new reader would get although it has no key, because retention has removed
--    that or the consumer came later. The oldest 100,000 events are enough to find one

-- on postgres, sqlite, mysql
-- @primary
SELECT
    handled.total,
    parked.waiting,
    parked.total - parked.waiting,
    (SELECT count(*) FROM inbox_saga WHERE saga = $1 AND status = 'running'),
    (SELECT count(*) FROM inbox_call WHERE consumer = $1 AND state IN ('running', 'unknown')),
    handled.last_at,
    (
        SELECT max(old.occurred_at)
        FROM (
            SELECT message_id, event_type, occurred_at FROM outbox_message
            WHERE id > (SELECT position FROM outbox_start)
                AND EXISTS (SELECT 1 FROM outbox_broker WHERE kind = 'database')
            ORDER BY id LIMIT 100000
        ) AS old
        WHERE (old.occurred_at < $2 OR old.occurred_at <= (SELECT removed_until FROM inbox_retention))
            AND coalesce(old.occurred_at >= $3, true)
            AND old.event_type IN (SELECT event_type FROM inbox_consumer WHERE consumer = $1)
            AND NOT EXISTS (
                SELECT 1 FROM inbox_message AS own WHERE own.message_id = old.message_id AND own.consumer = $1
            )
    )
FROM (SELECT count(*) AS total, max(processed_at) AS last_at FROM inbox_message WHERE consumer = $1) AS handled
CROSS JOIN (
    SELECT
        count(*) AS total,
        count(CASE WHEN lane.waits_for = 'program' AND coalesce(message.occurred_at >= $3, true) THEN 1 END) AS waiting
    FROM outbox_parked_lane AS lane
    JOIN outbox_parked_message AS message ON message.consumer = lane.consumer AND message.lane = lane.lane
    WHERE lane.consumer = $1
) AS parked
WHERE outbox_require_primary() -- only postgres
