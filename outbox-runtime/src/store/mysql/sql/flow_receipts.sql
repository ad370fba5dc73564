-- ?1 message ids. Returns their inbox rows and parked messages. It is one statement, so it finds a message
-- that moves between the tables. The last column is whether a parked one was discarded.
SELECT message_id, consumer, event_type, idempotency_key, processed_at, NULL
FROM inbox_message
WHERE message_id IN (?1)
UNION ALL
SELECT
    message_id, consumer, event_type, idempotency_key,
    coalesce(discarded_at, parked_at), lane IS NULL
FROM outbox_parked_message
WHERE message_id IN (?1) AND consumer <> '@relay'
