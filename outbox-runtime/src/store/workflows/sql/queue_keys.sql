-- $1 consumer, $2 a queue key, $3 maximum number. Returns the next keys that have a due lane, in order. It reads one index
-- entry for each, however many lanes they have.

-- on postgres, sqlite
WITH RECURSIVE turn (queue_key, place) AS (
    SELECT $2::text COLLATE "C", 0 -- only postgres
    SELECT $2, 0 -- only sqlite
    UNION ALL
    SELECT
        (
            SELECT lane.queue_key FROM outbox_parked_lane AS lane
            WHERE lane.consumer = $1 AND lane.queue_key > turn.queue_key AND lane.queue_key <> ''
                AND lane.next_attempt_at <= statement_timestamp() -- only postgres
                AND lane.next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
            ORDER BY lane.queue_key LIMIT 1
        ),
        turn.place + 1
    FROM turn
    WHERE turn.queue_key IS NOT NULL AND turn.place < $3
)
SELECT queue_key FROM turn WHERE place > 0 AND queue_key IS NOT NULL ORDER BY place

-- on mysql
-- A subquery can't search a range that begins at a column of the outer query. So it returns one key.
SELECT queue_key FROM outbox_parked_lane FORCE INDEX (queue_order)
WHERE consumer = ?1 AND queue_key > ?2 AND next_attempt_at <= utc_timestamp(6)
ORDER BY queue_key LIMIT 1
