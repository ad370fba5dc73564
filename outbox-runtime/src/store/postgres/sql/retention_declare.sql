-- $1 subject, $2 consumer, $3 age in milliseconds, $4 number of newest rows to keep, $5 whether to archive.
INSERT INTO outbox_retention (subject, consumer, age, at_least, archives, declared_at)
VALUES ($1, $2, $3, $4, $5, clock_timestamp())
ON CONFLICT (subject, consumer, age, at_least, archives) DO UPDATE SET declared_at = excluded.declared_at
