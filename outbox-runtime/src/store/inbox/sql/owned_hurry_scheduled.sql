-- $1 message id, $2 event type, $3 business key. Makes the event due if it is scheduled.

-- on postgres, sqlite, mysql
UPDATE outbox_scheduled
FORCE INDEX (outbox_scheduled_business_key) -- only mysql
SET due_at = statement_timestamp() -- only postgres
SET due_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
SET due_at = utc_timestamp(6) -- only mysql
WHERE event_type COLLATE "C" = $2 -- only postgres
WHERE event_type = $2 -- only sqlite, mysql
    AND business_key IS NOT NULL AND business_key = $3 AND message_id = $1
