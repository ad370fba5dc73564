-- $1 service. Returns the types of its latest events, and of the scheduled events that are due next.

-- on postgres, sqlite, mysql
SELECT DISTINCT recent.event_type
FROM (
    SELECT latest.*
    FROM (SELECT event_type, producer FROM outbox_message ORDER BY id DESC LIMIT 1000) AS latest
    UNION ALL
    SELECT next.*
    FROM (SELECT event_type, producer FROM outbox_scheduled ORDER BY due_at LIMIT 100000) AS next
) AS recent
WHERE recent.producer = $1
ORDER BY recent.event_type
