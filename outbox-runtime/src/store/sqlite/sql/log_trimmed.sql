-- Stores the lowest id after retention, so that a new row below it shows that ids are used again.
UPDATE outbox_shard
SET lowest_id = max(lowest_id, min(coalesce((SELECT min(id) FROM outbox_message), position + 1), position + 1))
WHERE anchor_position = position
