-- $1 name of a schedule, $2 its producer.

-- on postgres, sqlite, mysql
SELECT time_zone, expression FROM outbox_recurring WHERE name = $1 AND producer = $2
