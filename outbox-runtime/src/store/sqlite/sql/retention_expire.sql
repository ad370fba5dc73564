-- Ends the retentions that no instance has declared within the time ?1.
DELETE FROM outbox_retention WHERE declared_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
