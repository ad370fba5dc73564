-- ?1 event type, ?2 business key.
SELECT EXISTS (SELECT 1 FROM outbox_message WHERE event_type = ?1 AND business_key = ?2)
