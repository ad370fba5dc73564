-- Stores the lowest id after retention, so that a new row below it shows that ids are used again. A relay that has
-- locked a shard does the same.
WITH free AS MATERIALIZED (
    SELECT shard FROM outbox_shard
    WHERE anchor_position = position
        AND NOT (SELECT outbox_hides_rows(pg_typeof(NULL::outbox_message)::text::regclass))
    FOR UPDATE SKIP LOCKED
)
UPDATE outbox_shard
SET lowest_id = greatest(lowest_id, least((SELECT min(id) FROM outbox_message), position + 1))
WHERE shard IN (SELECT shard FROM free)
