-- $1 maximum number of rows of each table. Returns the oldest of the waiting events, up to 16 of each kind, and the
-- newest event of each type and version: whether it waits, whether it is parked, its type, version, aggregate type and
-- producer, and a payload of up to 64 KiB.

-- on postgres, sqlite, mysql
SELECT is_waiting, is_parked, event_type, schema_version, aggregate_type, producer,
    CASE WHEN octet_length(payload) <= 65536 THEN payload END
FROM (
    SELECT true AS is_waiting, false AS is_parked, event_type, schema_version, aggregate_type, producer,
        CAST(payload AS text) AS payload -- only postgres, sqlite
        payload -- only mysql
    FROM (
        SELECT min(id) AS id FROM (
            SELECT event.id, event_type, schema_version, aggregate_type
            FROM outbox_message AS event LEFT JOIN outbox_shard AS own ON own.shard = event.shard
            WHERE event.id > (SELECT min(position) FROM outbox_shard) AND event.id > coalesce(own.position, 0)
            LIMIT $1
        ) AS found GROUP BY event_type, schema_version, aggregate_type, id % 16
    ) AS chosen JOIN outbox_message USING (id)
    UNION ALL
    SELECT true, false, event_type, schema_version, aggregate_type, producer,
        CAST(payload AS text) -- only postgres, sqlite
        payload -- only mysql
    FROM (
        SELECT min(id) AS id FROM (SELECT id, event_type, schema_version, aggregate_type FROM outbox_scheduled LIMIT $1) AS found
        GROUP BY event_type, schema_version, aggregate_type, id % 16
    ) AS chosen JOIN outbox_scheduled USING (id)
    UNION ALL
    SELECT true, true, event_type, schema_version, aggregate_type, producer, payload
    FROM (
        SELECT min(id) AS id FROM (
            SELECT id, event_type, schema_version, aggregate_type FROM outbox_parked_message WHERE discarded_at IS NULL LIMIT $1
        ) AS found GROUP BY event_type, schema_version, aggregate_type, id % 16
    ) AS chosen JOIN outbox_parked_message USING (id)
    UNION ALL
    SELECT true, false, event_type, schema_version, NULL, producer, payload
    FROM (
        SELECT min(name) AS name FROM (
            SELECT name, event_type, schema_version FROM outbox_recurring WHERE fingerprint IS NULL LIMIT $1
        ) AS found GROUP BY event_type, schema_version
    ) AS chosen JOIN outbox_recurring USING (name)
    UNION ALL
    SELECT false, false, event_type, schema_version, aggregate_type, producer,
        CAST(payload AS text) -- only postgres, sqlite
        payload -- only mysql
    FROM (
        SELECT max(id) AS id FROM (SELECT id, event_type, schema_version FROM outbox_message ORDER BY id DESC LIMIT $1) AS found
        GROUP BY event_type, schema_version
    ) AS chosen JOIN outbox_message USING (id)
) AS sampled
LIMIT 10000
