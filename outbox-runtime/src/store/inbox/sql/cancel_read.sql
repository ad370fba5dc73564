-- $1 message ids. Returns those that were cancelled, each after its consumer.

-- on postgres, sqlite, mysql
SELECT consumer, message_id FROM inbox_cancellation
WHERE message_id = ANY ($1::uuid[]) -- only postgres
WHERE message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) -- only sqlite
WHERE message_id IN (?1) -- only mysql
