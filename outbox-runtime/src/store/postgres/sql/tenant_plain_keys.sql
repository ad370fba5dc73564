-- $1 consumers. Returns those that have a key which does not begin with `@`, the character before `A`.
SELECT given.value
FROM unnest($1::text[]) AS given (value)
WHERE EXISTS (SELECT 1 FROM inbox_message WHERE consumer = given.value AND idempotency_key < '@')
    OR EXISTS (SELECT 1 FROM inbox_message WHERE consumer = given.value AND idempotency_key >= 'A')
