-- $1 maximum number of rows. Like tenant_rows.sql, for the schedules that are not declared.

-- on postgres, sqlite, mysql
SELECT 'recurring', event_type, headers, is_scoped, count(*)
FROM (
    SELECT event_type, headers, substr(name, length(event_type) + 2) LIKE '@%/%' AS is_scoped -- only postgres, sqlite
    SELECT event_type, headers, substr(name, char_length(event_type) + 2) LIKE '@%/%' AS is_scoped -- only mysql
    FROM outbox_recurring WHERE fingerprint IS NULL LIMIT $1
) AS schedule
GROUP BY event_type, headers, is_scoped
