-- Returns the declared retentions, and whether an instance has declared each within the time ?1.
SELECT subject, consumer, age, at_least, archives, declared_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
FROM outbox_retention
