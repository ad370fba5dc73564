-- Adds the column of migration 23 in the same way, but with the shortest wait for the lock: none on MariaDB, and a second
-- on MySQL. The migration then only records itself. `LOCK TABLES` would need another privilege.
SET @outbox_statement = (
    SELECT coalesce((SELECT ahead FROM (SELECT 1) AS one LEFT JOIN outbox_subscription ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {outbox_subscription} ADD COLUMN ahead VARCHAR(8000) NOT NULL DEFAULT ''''' AS ahead) AS missing
);
PREPARE add_column FROM @outbox_statement;
SET lock_wait_timeout = /*!80000 1 */ /*M! 0 */;
EXECUTE add_column;
DEALLOCATE PREPARE add_column
