-- Lets the other consumers pass one that has a backlog, with `DatabaseBroker`. Programs work without this migration.
--   ahead  empty, or JSON with the positions of the consumers that have passed `position`. It counts only in its epoch

-- MySQL has no IF NOT EXISTS for columns. If the table lacks it, the inner query reads the column of the outer one.
SET @outbox_statement = (
    SELECT coalesce((SELECT ahead FROM (SELECT 1) AS one LEFT JOIN outbox_subscription ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {outbox_subscription} ADD COLUMN ahead VARCHAR(8000) NOT NULL DEFAULT ''''' AS ahead) AS missing
);
PREPARE add_column FROM @outbox_statement;
-- While it waits for its lock, as during a backup, all readers wait too.
SET @outbox_lock_wait = @@lock_wait_timeout, lock_wait_timeout = 5;
EXECUTE add_column;
SET lock_wait_timeout = @outbox_lock_wait;
DEALLOCATE PREPARE add_column;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (23, 'backlogs', 1)
ON DUPLICATE KEY UPDATE name = name;
