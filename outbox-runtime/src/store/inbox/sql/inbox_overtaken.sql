-- $1 group, $2 consumer, $3 event type, $4 maximum number of rows to check, $5 keys that this transaction has just
-- inserted. Returns the ids of the events above the group's position that the consumer has not handled, although it has
-- handled one of their aggregate with a higher id and a higher sequence.
--
-- The key of a cancelled job does not count as handled. Republished copies are left out. They have a new id, but share the
-- inbox row of their original.

-- on postgres, sqlite, mysql
SELECT min(position) AS position FROM outbox_subscription WHERE consumer_group = ?1 AND consumer = ''; -- only mysql
SELECT one.message_id
FROM (
    SELECT
        seen.*,
        max(seen.id * seen.handled) OVER lane AS last_id,
        max(seen.sequence * seen.handled) OVER lane AS last_sequence
    FROM (
        SELECT own.id, own.message_id, own.event_type, own.aggregate_type, own.aggregate_id, own.sequence,
            own.headers::text LIKE '%"republishedfor"%' AS is_copy, -- only postgres
            own.headers LIKE '%"republishedfor"%' AS is_copy, -- only sqlite, mysql
            (
                SELECT 1 FROM inbox_message AS done -- only postgres, sqlite
                SELECT 1 FROM inbox_message AS done FORCE INDEX (inbox_message_id) -- only mysql
                WHERE done.message_id = own.message_id
                    AND done.consumer || '' = $2 -- only postgres, sqlite
                    AND done.idempotency_key <> ALL ($5::text[]) -- only postgres
                    AND done.idempotency_key NOT IN (SELECT value FROM json_each(?5)) -- only sqlite
                    AND done.consumer = ?2 AND done.idempotency_key NOT IN (?5) -- only mysql
                    AND NOT EXISTS (
                        SELECT 1 FROM inbox_cancellation AS job WHERE job.message_id = done.message_id AND job.consumer = $2
                    )
                LIMIT 1
            ) AS handled
        FROM outbox_message AS own
        WHERE own.id > ( -- only postgres, sqlite
            SELECT min(position) FROM outbox_subscription WHERE consumer_group = $1 AND consumer = '' -- only postgres, sqlite
        ) -- only postgres, sqlite
        WHERE own.id > ?found.position -- only mysql
        ORDER BY own.id
        LIMIT $4
    ) AS seen
    WHERE seen.aggregate_id IS NOT NULL AND seen.is_copy IS NOT TRUE
    WINDOW lane AS (PARTITION BY seen.aggregate_type, seen.aggregate_id)
) AS one
WHERE one.event_type = $3 AND one.handled IS NULL AND one.id < one.last_id AND one.sequence < one.last_sequence
