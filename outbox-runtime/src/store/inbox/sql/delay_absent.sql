-- $1 a consumer without an instance, $2 its event types, $3 the last id of 5,000 events to check. Returns times in Unix
-- milliseconds, or NULL: of the last handled message of the service, of the first of these events that waits for the
-- consumer, and of the event before the 5,000.

-- on postgres, sqlite
WITH own AS MATERIALIZED (
    SELECT
        id,
        occurred_at,
        (SELECT count(*) FILTER (WHERE consumer = $1) FROM inbox_message WHERE message_id = event.message_id) > 0 OR (
            SELECT count(*) FILTER (WHERE consumer IN ($1, '@relay'))
            FROM outbox_parked_message WHERE message_id = event.message_id
        ) > 0 AS is_received
    FROM (
        SELECT id, message_id, event_type, occurred_at FROM outbox_message WHERE id <= $3 ORDER BY id DESC LIMIT 5000
    ) AS event
    WHERE event_type = ANY ($2::text[]) -- only postgres
    WHERE event_type IN (SELECT value FROM json_each(?2)) -- only sqlite
        -- Earlier events were not meant for it, or retention has removed their keys.
        AND occurred_at >= (SELECT min(registered_at) FROM inbox_consumer WHERE consumer = $1)
        AND NOT EXISTS (SELECT 1 FROM inbox_retention WHERE removed_until >= occurred_at)
)
SELECT
    (SELECT floor(extract(epoch FROM max(processed_at)) * 1000)::bigint FROM inbox_message), -- only postgres
    (SELECT max(processed_at) FROM inbox_message), -- only sqlite
    (
        SELECT floor(extract(epoch FROM least(greatest(occurred_at, 'epoch'), '9999-01-01')) * 1000)::bigint -- only postgres
        SELECT CAST(occurred_at AS INTEGER) -- only sqlite
        -- An earlier event without an inbox row is usually a duplicate.
        FROM own WHERE id > (SELECT coalesce(max(id), 0) FROM own WHERE is_received) ORDER BY id LIMIT 1
    ),
    (
        SELECT floor(extract(epoch FROM least(greatest(occurred_at, 'epoch'), '9999-01-01')) * 1000)::bigint -- only postgres
        SELECT CAST(occurred_at AS INTEGER) -- only sqlite
        FROM outbox_message WHERE id <= $3 ORDER BY id DESC LIMIT 1 OFFSET 5000
    )

-- on mysql
-- An earlier event without an inbox row is usually a duplicate.
SELECT min(CASE WHEN id > received THEN id END) AS id
FROM (SELECT id, max(if(is_received, id, 0)) OVER () AS received FROM (
    SELECT
        id,
        (SELECT count(CASE WHEN consumer = ?1 THEN 1 END) FROM inbox_message WHERE message_id = event.message_id) > 0 OR (
            SELECT count(CASE WHEN consumer IN (?1, '@relay') THEN 1 END)
            FROM outbox_parked_message WHERE message_id = event.message_id
        ) > 0 AS is_received
    FROM (
        SELECT id AS recent_id FROM outbox_message WHERE id <= ?3 ORDER BY id DESC LIMIT 5000
    ) AS recent
    -- If the subqueries refer to the derived table, MariaDB fails at the second execution.
    JOIN outbox_message AS event ON id = recent_id
    WHERE event_type IN (?2)
        -- Earlier events were not meant for it, or retention has removed their keys.
        AND occurred_at >= (SELECT min(registered_at) FROM inbox_consumer WHERE consumer = ?1)
        AND NOT EXISTS (SELECT 1 FROM inbox_retention WHERE removed_until >= occurred_at)
) AS own) AS compared;
SELECT
    (SELECT max(processed_at) FROM inbox_message),
    (SELECT occurred_at FROM outbox_message WHERE id = ?found.id),
    (SELECT occurred_at FROM outbox_message WHERE id <= ?3 ORDER BY id DESC LIMIT 1 OFFSET 5000)
