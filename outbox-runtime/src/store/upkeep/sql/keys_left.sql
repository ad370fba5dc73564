-- Returns the times of the keys that retention_inbox.sql has left for a later pass, with its arguments. It contains
-- keys_rule.sql.

-- not on postgres

-- on sqlite, mysql
SELECT own.processed_at -- only sqlite
SELECT timestampdiff(MICROSECOND, '1970-01-01', own.processed_at) -- only mysql
FROM inbox_message AS own
WHERE
{rows}
ORDER BY own.processed_at
LIMIT ?5
