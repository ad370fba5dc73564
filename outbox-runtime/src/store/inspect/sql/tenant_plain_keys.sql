-- $1 consumers. Returns those that have a key which does not begin with `@`, the character before `A`.

-- on postgres
SELECT given.value
FROM unnest($1::text[]) AS given (value)
WHERE EXISTS (SELECT 1 FROM inbox_message WHERE consumer = given.value AND idempotency_key < '@')
    OR EXISTS (SELECT 1 FROM inbox_message WHERE consumer = given.value AND idempotency_key >= 'A')

-- on sqlite
SELECT given.value
FROM json_each(?1) AS given
WHERE EXISTS (SELECT 1 FROM inbox_message WHERE consumer = given.value AND idempotency_key < '@')
    OR EXISTS (SELECT 1 FROM inbox_message WHERE consumer = given.value AND idempotency_key >= 'A')

-- on mysql
SELECT value FROM rows_of(?1) AS given;
-- @each
SELECT ?found.value FROM DUAL
WHERE EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?found.value AND idempotency_key < '@')
    OR EXISTS (SELECT 1 FROM inbox_message WHERE consumer = ?found.value AND idempotency_key >= 'A')
