BEGIN;
SET LOCAL lock_timeout = '5s';
SELECT set_config('role', tableowner, true) FROM pg_tables -- become the archive's owner
WHERE schemaname = 'messaging' AND tablename = 'outbox_message_archive';
ALTER TABLE messaging.outbox_message_archive RENAME TO event_archive_default;
CREATE TABLE messaging.outbox_message_archive
    (LIKE messaging.event_archive_default INCLUDING ALL) PARTITION BY RANGE (id);
ALTER TABLE messaging.outbox_message_archive
    ATTACH PARTITION messaging.event_archive_default DEFAULT;
COMMIT;
