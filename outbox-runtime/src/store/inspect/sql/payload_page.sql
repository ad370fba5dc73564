-- $1 'stored', 'scheduled' or 'parked', $2 only ids below, $3 maximum number of rows, $4 the page ends with the row that
-- exceeds this number of bytes, $5 payloads above this size are NULL. Returns the newest rows first, without discarded
-- messages.

-- on postgres
SELECT id, event_type, schema_version, consumer, CASE WHEN size <= $5 THEN payload END
FROM (
    SELECT page.*, sum(size) OVER (ORDER BY id DESC) - size AS bytes_before
    FROM (
        SELECT newest.*, octet_length(payload) AS size
        FROM (
            (
                SELECT id, event_type, schema_version::bigint, NULL::text AS consumer, payload::text
                FROM outbox_message
                WHERE $1 = 'stored' AND id < $2
                ORDER BY id DESC LIMIT $3
            )
            UNION ALL
            (
                SELECT id, event_type, schema_version::bigint, NULL::text, payload::text
                FROM outbox_scheduled
                WHERE $1 = 'scheduled' AND id < $2
                ORDER BY id DESC LIMIT $3
            )
            UNION ALL
            (
                SELECT id, event_type, schema_version, nullif(consumer, '@relay'), payload
                FROM outbox_parked_message
                WHERE $1 = 'parked' AND id < $2 AND discarded_at IS NULL
                ORDER BY id DESC LIMIT $3
            )
        ) AS newest
    ) AS page
) AS measured
WHERE bytes_before < $4
ORDER BY id DESC

-- on sqlite
-- SQLite runs in this process, so the payloads are read only after the page is selected.
SELECT
    measured.id, CAST(event_type AS TEXT), schema_version, consumer,
    CASE
        WHEN size > ?5 THEN NULL
        WHEN ?1 = 'stored' THEN (SELECT CAST(payload AS TEXT) FROM outbox_message WHERE id = measured.id)
        WHEN ?1 = 'scheduled' THEN (SELECT CAST(payload AS TEXT) FROM outbox_scheduled WHERE id = measured.id)
        ELSE (SELECT CAST(payload AS TEXT) FROM outbox_parked_message WHERE id = measured.id)
    END
FROM (
    SELECT page.*, sum(size) OVER (ORDER BY id DESC) - size AS bytes_before
    FROM (
        SELECT * FROM (
            SELECT id, event_type, schema_version, NULL AS consumer, octet_length(payload) AS size
            FROM outbox_message
            WHERE ?1 = 'stored' AND id < ?2
            ORDER BY id DESC LIMIT ?3
        )
        UNION ALL
        SELECT * FROM (
            SELECT id, event_type, schema_version, NULL, octet_length(payload)
            FROM outbox_scheduled
            WHERE ?1 = 'scheduled' AND id < ?2
            ORDER BY id DESC LIMIT ?3
        )
        UNION ALL
        SELECT * FROM (
            SELECT id, event_type, schema_version, nullif(consumer, '@relay'), octet_length(payload)
            FROM outbox_parked_message
            WHERE ?1 = 'parked' AND id < ?2 AND discarded_at IS NULL
            ORDER BY id DESC LIMIT ?3
        )
    ) AS page
) AS measured
WHERE bytes_before < ?4
ORDER BY measured.id DESC

-- on mysql
-- The payloads are read only after the page is selected.
SELECT
    measured.id, event_type, schema_version, consumer,
    CASE
        WHEN size > ?5 THEN NULL
        WHEN ?1 = 'stored' THEN (SELECT payload FROM outbox_message WHERE id = measured.id)
        WHEN ?1 = 'scheduled' THEN (SELECT payload FROM outbox_scheduled WHERE id = measured.id)
        ELSE (SELECT payload FROM outbox_parked_message WHERE id = measured.id)
    END
FROM (
    SELECT page.*, sum(size) OVER (ORDER BY id DESC) - size AS bytes_before
    FROM (
        SELECT * FROM (
            SELECT id, event_type, schema_version, NULL AS consumer, octet_length(payload) AS size
            FROM outbox_message
            WHERE ?1 = 'stored' AND id < ?2
            ORDER BY id DESC LIMIT ?3
        ) AS part
        UNION ALL
        SELECT * FROM (
            SELECT id, event_type, schema_version, NULL, octet_length(payload)
            FROM outbox_scheduled
            WHERE ?1 = 'scheduled' AND id < ?2
            ORDER BY id DESC LIMIT ?3
        ) AS part
        UNION ALL
        SELECT * FROM (
            SELECT id, event_type, schema_version, nullif(consumer, '@relay'), octet_length(payload)
            FROM outbox_parked_message
            WHERE ?1 = 'parked' AND id < ?2 AND discarded_at IS NULL
            ORDER BY id DESC LIMIT ?3
        ) AS part
    ) AS page
) AS measured
WHERE bytes_before < ?4
ORDER BY measured.id DESC
