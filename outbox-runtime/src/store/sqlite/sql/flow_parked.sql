-- ?1 correlation ids. Returns those that have a parked or a discarded message.
SELECT given.value
FROM json_each(?1) AS given
WHERE EXISTS (SELECT 1 FROM outbox_parked_message WHERE substr(correlation_id, 1, 200) = substr(given.value, 1, 200))
