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
    -- The time of a key is that of the claim, up to ten minutes before the commit.
    AND NOT EXISTS (SELECT 1 FROM inbox_retention
        WHERE removed_until >= utc_timestamp(6) - INTERVAL (recent.age + 600000) * 1000 MICROSECOND)
