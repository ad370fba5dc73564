-- Returns the declared retentions, and whether an instance has declared each within the time $1.
SELECT subject, consumer, age, at_least, archives, declared_at > clock_timestamp() - $1 * interval '1 second'
FROM outbox_retention
