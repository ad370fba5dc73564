-- $1 the first name, $2 maximum number of schedules.

-- on postgres, sqlite, mysql
SELECT name, expression, time_zone, raises_missed, event_type, producer, next_at, last_at, declared_until, problem
FROM outbox_recurring
WHERE name >= $1
ORDER BY name
LIMIT $2
