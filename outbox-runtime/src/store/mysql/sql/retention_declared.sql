-- Returns the declared retentions, and whether an instance has declared each within the time ?1.
SELECT subject, consumer, age, at_least, archives, declared_at > utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
FROM outbox_retention
