-- $1 consumer, $2 key, $3 id and $4 type of a taken message, $5 ids of further messages of its locked lane. Stores the keys
-- of all, and removes the further ones.

-- on postgres
WITH merged AS (
    DELETE FROM outbox_parked_message WHERE id = ANY ($5::bigint[]) RETURNING consumer, idempotency_key, message_id, event_type
)
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
SELECT $1::text, $2::text, $3::uuid, $4::text UNION ALL SELECT * FROM merged
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
SELECT ?1, ?2, ?3, ?4
UNION ALL
SELECT consumer, idempotency_key, message_id, event_type FROM outbox_parked_message
WHERE id IN (SELECT value FROM json_each(?5))
ON CONFLICT DO NOTHING;
DELETE FROM outbox_parked_attempt WHERE parked_id IN (SELECT value FROM json_each(?5));
DELETE FROM outbox_parked_message WHERE id IN (SELECT value FROM json_each(?5))

-- on mysql
-- @try
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type) VALUES (?1, ?2, ?3, ?4);
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
SELECT parked.consumer, parked.idempotency_key, parked.message_id, parked.event_type
FROM outbox_parked_message AS parked FORCE INDEX (PRIMARY) WHERE parked.id IN (?5)
ON DUPLICATE KEY UPDATE processed_at = processed_at;
DELETE failed FROM outbox_parked_attempt AS failed FORCE INDEX (outbox_parked_attempt_of) WHERE parked_id IN (?5);
DELETE parked FROM outbox_parked_message AS parked FORCE INDEX (PRIMARY) WHERE id IN (?5)
