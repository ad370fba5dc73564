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
    -- The time of a key is that of the claim, up to ten minutes before the commit.
    AND NOT EXISTS (
        SELECT 1 FROM inbox_retention WHERE removed_until >= unixepoch('subsec') * 1000 - recent.age - 600000
    )
