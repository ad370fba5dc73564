-- $1 subject, $2 consumer, $3 age in milliseconds, $4 number of newest rows to keep, $5 whether to archive.

-- on postgres
INSERT INTO outbox_retention (subject, consumer, age, at_least, archives, declared_at)
VALUES ($1, $2, $3, $4, $5, clock_timestamp())
ON CONFLICT (subject, consumer, age, at_least, archives) DO UPDATE SET declared_at = excluded.declared_at

-- on sqlite
INSERT INTO outbox_retention (subject, consumer, age, at_least, archives, declared_at)
VALUES (?1, ?2, ?3, ?4, ?5, CAST(unixepoch('subsec') * 1000 AS INTEGER))
ON CONFLICT (subject, consumer, age, at_least, archives) DO UPDATE SET declared_at = excluded.declared_at

-- on mysql
INSERT INTO outbox_retention (subject, consumer, age, at_least, archives, declared_at)
VALUES (?1, ?2, ?3, ?4, ?5, utc_timestamp(6))
ON DUPLICATE KEY UPDATE declared_at = utc_timestamp(6)
