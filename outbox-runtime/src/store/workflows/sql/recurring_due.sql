-- $1 current time, $2 fingerprints of the instance's declarations, $3 maximum number of schedules. Returns the columns
-- of recurring_list.sql.

-- on postgres, mysql
-- It skips a schedule that another transaction is raising or changing.
SELECT name, expression, time_zone, raises_missed, event_type, producer, next_at, last_at, declared_until, problem
FROM outbox_recurring
WHERE problem IS NULL AND next_at <= $1 AND (fingerprint IS NULL OR fingerprint = ANY ($2)) -- only postgres
WHERE problem IS NULL AND next_at <= ?1 AND (fingerprint IS NULL OR fingerprint IN (?2)) -- only mysql
ORDER BY next_at
LIMIT $3
FOR UPDATE SKIP LOCKED

-- on sqlite
SELECT name, expression, time_zone, raises_missed, event_type, producer, next_at, last_at, declared_until, problem
FROM outbox_recurring
WHERE problem IS NULL AND next_at <= ?1 AND (fingerprint IS NULL OR fingerprint IN (SELECT value FROM json_each(?2)))
ORDER BY next_at
LIMIT ?3
