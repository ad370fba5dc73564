-- The arguments and the result are those of move_keys_read.sql.
-- The messages that the consumer must skip. One that has only waited here, and was discarded after its handler had ended, is
-- the old service's copy of an event that the new service must handle.

-- on postgres, sqlite, mysql
SELECT
    id::text AS place, json_build_array(replace(message_id::text, '-', ''), event_type, schema_version)::text -- only postgres
    CAST(id AS TEXT) AS place, json_array(hex(message_id), event_type, schema_version) -- only sqlite
    CAST(id AS CHAR) AS place, CAST(json_array(hex(message_id), event_type, schema_version) AS CHAR) -- only mysql
FROM outbox_parked_message AS parked
WHERE consumer IN ($1, '', '@relay') AND discarded_at IS NOT NULL
    AND (idempotency_key IS NOT NULL OR EXISTS (
        SELECT 1 FROM inbox_consumer AS listed
        WHERE listed.consumer = $1 AND listed.event_type = parked.event_type
            AND (listed.ended_at IS NULL OR listed.ended_at > parked.discarded_at)
    ))
    AND id >= ('0' || $2::text)::bigint -- only postgres
    AND id >= CAST(?2 AS INTEGER) -- only sqlite
    AND id >= CAST(concat('0', ?2) AS SIGNED) -- only mysql
ORDER BY id
LIMIT 500
