-- $1 events: a message id, an event type and a business key. Returns those that still wait, each with the milliseconds
-- until it is due if it is scheduled. An event that is older than a removed inbox key may have been handled, and is left
-- out. A scheduled event can have its key with the suffix `REPEATED_KEY`.

-- on postgres
-- With `LIMIT`, each event is searched in the indexes, whatever the statistics say. With `IN` for the two forms of the
-- key, the planner can read all events of the type.
SELECT given.id, found.due_in
FROM unnest($1::uuid[], $2::text[], $3::text[]) AS given (id, name, key)
CROSS JOIN LATERAL (
    SELECT ceil(extract(epoch FROM due_at - statement_timestamp()) * 1000)::bigint
    FROM (VALUES (given.key), (given.key || chr(9) || 'again')) AS form (key)
    CROSS JOIN LATERAL (
        SELECT due_at FROM outbox_scheduled
        WHERE event_type COLLATE "C" = given.name AND business_key = form.key AND message_id = given.id
        LIMIT 1
    ) AS scheduled
    UNION ALL
    SELECT NULL
    FROM outbox_message
    WHERE event_type COLLATE "C" = given.name AND business_key = given.key AND message_id = given.id
        AND NOT EXISTS (SELECT FROM inbox_retention WHERE removed_until >= occurred_at)
    LIMIT 1
) AS found (due_in)

-- on sqlite
WITH given AS MATERIALIZED (
    SELECT unhex(value ->> 'id', '-') AS id, value ->> 'name' AS name, value ->> 'key' AS key FROM json_each(?1)
)
SELECT message_id, due_at - CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM given
CROSS JOIN outbox_scheduled ON event_type = given.name AND business_key IN (given.key, given.key || char(9) || 'again')
WHERE business_key IS NOT NULL AND message_id = given.id
UNION ALL
SELECT message_id, NULL
FROM given
CROSS JOIN outbox_message ON event_type = given.name AND business_key = given.key
WHERE message_id = given.id AND NOT EXISTS (SELECT 1 FROM inbox_retention WHERE removed_until >= occurred_at)

-- on mysql
-- `IN` with columns of another table would use no index, so each form of the key is a row.
SELECT own.message_id, timestampdiff(MICROSECOND, utc_timestamp(6), own.due_at) DIV 1000
FROM rows_of(?1) AS given
STRAIGHT_JOIN (SELECT false AS is_repeated UNION ALL SELECT true) AS form
STRAIGHT_JOIN outbox_scheduled AS own FORCE INDEX (outbox_scheduled_business_key) ON own.event_type = given.name
    AND own.business_key = if(form.is_repeated, concat(given.key, char(9 USING utf8mb4), 'again'), given.key)
WHERE own.message_id = unhex(given.id)
UNION ALL
SELECT own.message_id, NULL
FROM rows_of(?1) AS given
STRAIGHT_JOIN outbox_message AS own FORCE INDEX (outbox_message_business_key) ON own.event_type = given.name
    AND own.business_key = given.key
WHERE own.message_id = unhex(given.id) AND NOT EXISTS (SELECT 1 FROM inbox_retention WHERE removed_until >= own.occurred_at)
