\set ON_ERROR_STOP on
BEGIN;
SET LOCAL lock_timeout = '5s';
SELECT set_config('role', tableowner, true) FROM pg_tables -- become the archive's owner
WHERE schemaname = 'messaging' AND tablename = 'outbox_message_archive';
LOCK messaging.outbox_message_archive;
CREATE TABLE messaging.:"part" (LIKE messaging.outbox_message_archive INCLUDING ALL);
WITH moved AS (
    DELETE FROM messaging.event_archive_default WHERE id >= :from AND id < :to RETURNING *
)
INSERT INTO messaging.:"part" SELECT * FROM moved;
ALTER TABLE messaging.outbox_message_archive
    ATTACH PARTITION messaging.:"part" FOR VALUES FROM (:from) TO (:to);
COMMIT;
