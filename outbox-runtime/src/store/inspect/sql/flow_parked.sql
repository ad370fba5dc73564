-- $1 correlation ids. Returns those that have a parked or a discarded message.

-- on postgres
SELECT given.value
FROM unnest($1::text[]) AS given (value)
CROSS JOIN LATERAL (
    SELECT FROM outbox_parked_message
    WHERE substr(correlation_id, 1, 200) COLLATE "C" BETWEEN substr(given.value, 1, 200) AND substr(given.value, 1, 200)
    ORDER BY substr(correlation_id, 1, 200) COLLATE "C"
    LIMIT 1
) AS parked

-- on sqlite
SELECT given.value
FROM json_each(?1) AS given
WHERE EXISTS (SELECT 1 FROM outbox_parked_message WHERE substr(correlation_id, 1, 200) = substr(given.value, 1, 200))

-- on mysql
SELECT given.value
FROM rows_of(?1) AS given
WHERE EXISTS (SELECT 1 FROM outbox_parked_message WHERE correlation_id = given.value)
