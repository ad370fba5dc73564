-- $1 consumer, $2 id of a claimed call, $3 queue key, $4 whether the key is at its limit, $5 spacing, $6 its locked lane, $7
-- the rank of the job. The lane gets that rank, because `run_now` has changed it for one start.

-- on postgres
WITH ranked AS (UPDATE outbox_parked_lane SET queue_rank = $7 WHERE consumer = $1 AND lane = $6 AND queue_rank <> $7)
INSERT INTO inbox_place (consumer, call_id, queue_key, is_full, spacing) VALUES ($1, $2, $3, $4, $5)

-- on sqlite, mysql
UPDATE outbox_parked_lane
FORCE INDEX (PRIMARY) -- only mysql
SET queue_rank = $7 WHERE consumer = $1 AND lane = $6 AND queue_rank <> $7;
INSERT INTO inbox_place (consumer, call_id, queue_key, is_full, spacing) VALUES ($1, $2, $3, $4, $5)
