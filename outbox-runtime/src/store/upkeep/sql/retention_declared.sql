-- Returns the declared retentions, and whether an instance has declared each within the time $1. The rows of the
-- year 1970 are from migration 25, and no app has declared them.

-- on postgres
SELECT subject, consumer, age, at_least, archives, declared_at > clock_timestamp() - $1 * interval '1 second'
FROM outbox_retention WHERE declared_at > 'epoch'

-- on sqlite
SELECT subject, consumer, age, at_least, archives, declared_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
FROM outbox_retention WHERE declared_at > 0

-- on mysql
SELECT subject, consumer, age, at_least, archives, declared_at > utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
FROM outbox_retention WHERE declared_at > '1970-01-01'
