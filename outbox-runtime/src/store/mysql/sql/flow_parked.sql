-- ?1 correlation ids. Returns those that have a parked or a discarded message.
SELECT given.value
FROM rows_of(?1) AS given
WHERE EXISTS (SELECT 1 FROM outbox_parked_message WHERE correlation_id = given.value)
