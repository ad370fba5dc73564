-- ?1 ids as JSON, ?2 run, ?3 action, ?4 operator, ?5 reason.
INSERT INTO outbox_operator_note (
    run, action, parked_id, consumer, message_id, event_type, operator, reason, aggregate_type, aggregate_id
)
SELECT ?2, ?3, parked.id, parked.consumer, parked.message_id, parked.event_type, ?4, ?5,
    parked.aggregate_type, parked.aggregate_id
FROM outbox_parked_message AS parked
WHERE parked.id IN (SELECT value FROM json_each(?1)) AND parked.lane IS NOT NULL
ORDER BY parked.id
