-- Stores the lowest id after retention, so that a new row below it shows that ids are used again.

-- on postgres
-- A relay that has locked a shard does the same.
WITH free AS MATERIALIZED (
    SELECT shard FROM outbox_shard
    WHERE anchor_position = position
        AND NOT (SELECT outbox_hides_rows(pg_typeof(NULL::outbox_message)::text::regclass))
    FOR UPDATE SKIP LOCKED
)
UPDATE outbox_shard
SET lowest_id = greatest(lowest_id, least((SELECT min(id) FROM outbox_message), position + 1))
WHERE shard IN (SELECT shard FROM free)

-- on sqlite
UPDATE outbox_shard
SET lowest_id = max(lowest_id, min(coalesce((SELECT min(id) FROM outbox_message), position + 1), position + 1))
WHERE anchor_position = position

-- on mysql
SELECT shard, (SELECT min(id) FROM outbox_message) AS lowest FROM outbox_shard
    WHERE anchor_position = position FOR UPDATE SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.lowest_id = greatest(own.lowest_id, least(coalesce(found.lowest, own.position + 1), own.position + 1))
