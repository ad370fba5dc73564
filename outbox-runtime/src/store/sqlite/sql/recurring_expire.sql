-- ?1 how long a declaration that no instance has is kept.
DELETE FROM outbox_recurring WHERE declared_until < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
