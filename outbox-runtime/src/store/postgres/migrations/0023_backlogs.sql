-- Lets the other consumers pass one that has a backlog, with `DatabaseBroker`. Programs work without this migration.
--   ahead  empty, or JSON with the positions of the consumers that have passed `position`. It counts only in its epoch

-- A statement that waits for this lock, as during a backup, would stop all readers. So it only tries.
DO $lock$
BEGIN
    FOR attempt IN 1..6000 LOOP
        BEGIN
            LOCK TABLE outbox_subscription NOWAIT;
            RETURN;
        EXCEPTION WHEN lock_not_available THEN
            PERFORM pg_sleep(0.1);
        END;
    END LOOP;
    RAISE lock_not_available USING MESSAGE =
        'a transaction, such as a backup, has been using the subscriptions for 10 minutes; migrate again after its end';
END
$lock$;

ALTER TABLE outbox_subscription ADD COLUMN IF NOT EXISTS ahead text NOT NULL DEFAULT '';

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (23, 'backlogs', 1);
