-- $1 event type, $2 business key.

-- on postgres
SELECT EXISTS (SELECT 1 FROM outbox_message WHERE event_type COLLATE "C" = $1 AND business_key = $2)

-- on sqlite, mysql
SELECT EXISTS (SELECT 1 FROM outbox_message WHERE event_type = ?1 AND business_key = ?2)
