-- $1 only events since, $2 only events before, or NULL. Returns the lowest and the highest of their ids, or 0.

-- on postgres
-- With `+ 0`, the planner uses the index on the time instead of searching the primary key from both ends.
SELECT coalesce(min(id + 0), 0), coalesce(max(id + 0), 0)
FROM outbox_message
WHERE occurred_at >= $1 AND occurred_at < coalesce($2::timestamptz, 'infinity')

-- on sqlite, mysql
SELECT coalesce(min(id), 0), coalesce(max(id), 0)
FROM outbox_message
WHERE occurred_at >= ?1 AND (?2 IS NULL OR occurred_at < ?2)
