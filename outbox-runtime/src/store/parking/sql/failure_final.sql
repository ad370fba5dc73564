-- $1 message ids. Returns those that a final failure has finished, each with its consumer.

-- on postgres
SELECT parked.consumer, parked.message_id
FROM outbox_parked_message AS parked JOIN inbox_failure AS failure ON failure.parked_id = parked.id
WHERE failure.is_final AND parked.message_id = ANY ($1::uuid[])

-- on sqlite
SELECT parked.consumer, parked.message_id
FROM outbox_parked_message AS parked JOIN inbox_failure AS failure ON failure.parked_id = parked.id
WHERE failure.is_final AND parked.message_id IN (SELECT unhex(value, '-') FROM json_each(?1))

-- on mysql
SELECT parked.consumer, parked.message_id
FROM outbox_parked_message AS parked JOIN inbox_failure AS failure ON failure.parked_id = parked.id
WHERE failure.is_final AND parked.message_id IN (?1)
