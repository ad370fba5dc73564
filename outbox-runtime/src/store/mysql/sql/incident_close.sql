-- ?1 kind.
DELETE FROM outbox_incident WHERE kind = ?1
