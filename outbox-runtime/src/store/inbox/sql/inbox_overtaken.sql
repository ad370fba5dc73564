-- $1 group, $2 consumer, $3 event type, $4 maximum number of rows to check, $5 keys that this transaction has just
-- inserted. Returns the ids of the events above the group's position that the consumer has not handled, although it has
-- handled a later one of their aggregate.
--
-- The later event needs a higher sequence too, because a republished event has a higher id than events that follow it.
-- An event that was parked before is left out: the consumer has passed it on purpose, as with `OnDead::Continue`.

-- on postgres, sqlite, mysql
SELECT min(position) AS position FROM outbox_subscription WHERE consumer_group = ?1 AND consumer = ''; -- only mysql
SELECT one.message_id
FROM (
    SELECT
        seen.*,
        max(CASE WHEN handled_at IS NOT NULL THEN id END) OVER lane AS last_id,
        max(CASE WHEN handled_at IS NOT NULL THEN sequence END) OVER lane AS last_sequence,
        max(handled_at) OVER lane AS last_handled_at
    FROM (
        SELECT own.id, own.message_id, own.event_type, own.aggregate_type, own.aggregate_id, own.sequence, (
            SELECT done.processed_at FROM inbox_message AS done -- only postgres, sqlite
            SELECT done.processed_at FROM inbox_message AS done FORCE INDEX (inbox_message_id) -- only mysql
            WHERE done.message_id = own.message_id
                AND done.consumer || '' = $2 AND done.idempotency_key <> ALL ($5::text[]) -- only postgres
                AND done.consumer || '' = ?2 AND done.idempotency_key NOT IN (SELECT value FROM json_each(?5)) -- only sqlite
                AND done.consumer = ?2 AND done.idempotency_key NOT IN (?5) -- only mysql
            LIMIT 1
        ) AS handled_at
        FROM outbox_message AS own
        WHERE own.id > (SELECT min(position) FROM outbox_subscription WHERE consumer_group = $1 AND consumer = '') -- only postgres, sqlite
        WHERE own.id > ?found.position -- only mysql
        ORDER BY own.id
        LIMIT $4
    ) AS seen
    WHERE seen.aggregate_id IS NOT NULL
    WINDOW lane AS (PARTITION BY seen.aggregate_type, seen.aggregate_id)
) AS one
WHERE one.event_type = $3 AND one.handled_at IS NULL AND one.id < one.last_id AND one.sequence < one.last_sequence
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.message_id = one.message_id AND parked.parked_at <= one.last_handled_at
            AND parked.consumer || '' = $2 -- only postgres, sqlite
            AND parked.consumer = ?2 -- only mysql
    )
