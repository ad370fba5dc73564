-- $1 consumer, $2 a JSON array with the rows of move_discarded_read.sql. Adds them as discarded messages without a payload.

-- on postgres, sqlite, mysql
INSERT INTO outbox_parked_message (consumer, message_id, event_type, schema_version, payload, occurred_at, discarded_at)
SELECT DISTINCT
    $1::text, given.id, given.event_type, given.version, '{}', statement_timestamp(), statement_timestamp() -- only postgres
    ?1, given.id, given.event_type, given.version, '{}', unixepoch() * 1000, unixepoch() * 1000 -- only sqlite
    ?1, unhex(given.id), given.event_type, given.version, '{}', utc_timestamp(6), utc_timestamp(6) -- only mysql
FROM ( -- only postgres, sqlite
    SELECT (value ->> 0)::uuid AS id, value ->> 1 AS event_type, (value ->> 2)::bigint AS version -- only postgres
    FROM json_array_elements($2::text::json) -- only postgres
    SELECT unhex(value ->> 0) AS id, value ->> 1 AS event_type, value ->> 2 AS version FROM json_each(?2) -- only sqlite
FROM json_table(?2, '$[*]' COLUMNS ( -- only mysql
    id CHAR(32) PATH '$[0]', event_type LONGTEXT CHARACTER SET utf8mb4 PATH '$[1]', version BIGINT PATH '$[2]') -- only mysql
) AS given
WHERE NOT EXISTS (
    SELECT 1 FROM outbox_parked_message AS own
    WHERE own.message_id = given.id AND own.consumer || '' = $1 AND own.lane IS NULL -- only postgres, sqlite
    WHERE own.message_id = unhex(given.id) AND own.consumer = ?1 AND own.lane IS NULL -- only mysql
)
