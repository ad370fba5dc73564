-- $1 saga, $2 its key, $3 id of the message that started it, $4 maximum number. Returns the newest entries first.

-- on postgres, sqlite, mysql
SELECT floor(extract(epoch FROM at) * 1000)::bigint, message_id, kind, detail, operator -- only postgres
SELECT at, message_id, kind, detail, operator -- only sqlite, mysql
FROM (
    SELECT processed_at AS at, message_id, event_type AS kind, idempotency_key AS detail, NULL AS operator
    FROM inbox_message
    WHERE consumer = $1 AND idempotency_key > $2 || ':' AND idempotency_key < $2 || ';' -- only postgres, sqlite
    WHERE consumer = ?1 AND idempotency_key > concat(?2, ':') AND idempotency_key < concat(?2, ';') -- only mysql
    UNION ALL
    SELECT noted_at, run, action, reason, operator
    FROM outbox_operator_note
    WHERE message_id = $3 AND consumer = $1 AND saga_id IS NOT NULL
) AS entry
ORDER BY at DESC, message_id DESC
LIMIT $4
