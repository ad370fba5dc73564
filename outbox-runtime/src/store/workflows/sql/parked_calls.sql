-- $1 ids of parked messages. Returns those whose external call may have had its effect: the ids of message and call, its
-- name, and whether it has an answer.

-- on postgres, sqlite, mysql
SELECT parked.id, made.id, made.name, made.answer IS NOT NULL
FROM outbox_parked_message AS parked
JOIN inbox_call AS made ON made.id = parked.call_id
WHERE parked.id = ANY ($1::bigint[]) AND made.state <> 'not_sent' -- only postgres
WHERE parked.id IN (SELECT value FROM json_each(?1)) AND made.state <> 'not_sent' -- only sqlite
WHERE parked.id IN (?1) AND made.state <> 'not_sent' -- only mysql
ORDER BY parked.id
