-- Lets the other consumers pass one that has a backlog, with `DatabaseBroker`. Programs work without this migration.
--   ahead  empty, or JSON with the positions of the consumers that have passed `position`. It counts only in its epoch

ALTER TABLE outbox_subscription ADD COLUMN ahead TEXT NOT NULL DEFAULT '';

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (23, 'backlogs', 1);
