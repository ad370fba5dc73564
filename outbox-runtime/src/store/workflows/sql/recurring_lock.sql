-- $1 name. Returns the columns of recurring_list.sql.

-- on postgres, mysql
SELECT name, expression, time_zone, raises_missed, event_type, producer, next_at, last_at, declared_until, problem
FROM outbox_recurring
WHERE name = $1
FOR UPDATE

-- on sqlite
SELECT name, expression, time_zone, raises_missed, event_type, producer, next_at, last_at, declared_until, problem
FROM outbox_recurring
WHERE name = ?1
