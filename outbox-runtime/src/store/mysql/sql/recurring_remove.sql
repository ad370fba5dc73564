-- ?1 name.
DELETE FROM outbox_recurring WHERE name = ?1
