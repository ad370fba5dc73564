-- on postgres
-- Arrays with one element for each commit: $1 consumers, $2 message ids, $3 keys of parked messages, $4 ages in seconds.
-- $5 the inbox table. Returns the number of commits that have left no row, and the table's OID, which a restore changes.
SELECT count(*), $5::text::regclass::oid || ' '
FROM unnest($1::text[], $2::uuid[], $3::text[], $4::float8[]) AS recent (consumer, message_id, key, age)
WHERE (SELECT outbox_require_primary())
    AND NOT EXISTS (
        SELECT FROM inbox_message AS own
        WHERE own.message_id = recent.message_id AND own.consumer || '' = recent.consumer
        OFFSET 0
    )
    AND NOT EXISTS (
        SELECT FROM inbox_message AS own WHERE own.consumer = recent.consumer AND own.idempotency_key = recent.key OFFSET 0
    )
    AND NOT EXISTS (
        SELECT FROM outbox_parked_message AS own
        WHERE own.message_id = recent.message_id AND recent.key IS NOT NULL
        OFFSET 0
    )
    -- The time of a key is that of the reservation, up to ten minutes before the commit.
    AND NOT EXISTS (
        SELECT FROM inbox_retention WHERE removed_until >= clock_timestamp() - (recent.age + 600) * interval '1 second'
    )

-- on sqlite
-- ?1 commits as [{"consumer", "message_id", "key" of a parked message, "age" in milliseconds}, ...]. Returns the number
-- of commits that have left no row. A restored file has no other identity, so that is empty.
SELECT count(*), ''
FROM (
    SELECT
        value ->> 'consumer' AS consumer, unhex(value ->> 'message_id', '-') AS message_id, value ->> 'key' AS key,
        value ->> 'age' AS age
    FROM json_each(?1)
) AS recent
WHERE NOT EXISTS (
        SELECT 1 FROM inbox_message AS own
        WHERE own.message_id = recent.message_id AND own.consumer || '' = recent.consumer
    )
    AND NOT EXISTS (
        SELECT 1 FROM inbox_message AS own WHERE own.consumer = recent.consumer AND own.idempotency_key = recent.key
    )
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS own WHERE own.message_id = recent.message_id AND recent.key IS NOT NULL
    )
    -- The time of a key is that of the reservation, up to ten minutes before the commit.
    AND NOT EXISTS (
        SELECT 1 FROM inbox_retention WHERE removed_until >= unixepoch('subsec') * 1000 - recent.age - 600000
    )

-- on mysql
-- ?1 commits, ?2 the inbox table. Returns the number of commits that have left no row, and the identity of the server
-- and its tables, which a failover or a restore changes.
-- @primary
SELECT count(*), concat(/*!80000 @@server_uuid, */ @@server_id, '/', coalesce((
    SELECT unix_timestamp(create_time) FROM information_schema.tables
    WHERE table_schema = coalesce(?2.schema, database())
        AND table_name = replace(?2.name, 'inbox_message', 'outbox_slot')
), 0), ' ')
FROM rows_of(?1) AS recent
WHERE (
        SELECT 1 FROM inbox_message AS own FORCE INDEX (inbox_message_id)
        WHERE own.message_id = unhex(recent.message_id) AND own.consumer = recent.consumer LIMIT 1
    ) IS NULL
    AND (SELECT 1 FROM inbox_message AS own WHERE own.consumer = recent.consumer
        AND own.idempotency_key = recent.key) IS NULL
    AND (
        SELECT 1 FROM outbox_parked_message AS own WHERE own.message_id = unhex(recent.message_id)
            AND recent.key IS NOT NULL LIMIT 1
    ) IS NULL
    -- The time of a key is that of the reservation, up to ten minutes before the commit.
    AND NOT EXISTS (SELECT 1 FROM inbox_retention
        WHERE removed_until >= utc_timestamp(6) - INTERVAL (recent.age + 600000) * 1000 MICROSECOND)
