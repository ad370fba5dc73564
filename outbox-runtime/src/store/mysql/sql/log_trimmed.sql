-- Stores the lowest id after retention, so that a new row below it shows that ids are used again.
SELECT shard, (SELECT min(id) FROM outbox_message) AS lowest FROM outbox_shard
    WHERE anchor_position = position FOR UPDATE SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_shard AS own FORCE INDEX (PRIMARY) ON own.shard = found.shard
SET own.lowest_id = greatest(own.lowest_id, least(coalesce(found.lowest, own.position + 1), own.position + 1))
