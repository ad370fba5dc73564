BEGIN;
SET LOCAL lock_timeout = '5s';
ALTER TABLE outbox_message_archive RENAME TO event_archive_default;
CREATE TABLE outbox_message_archive (LIKE event_archive_default INCLUDING ALL)
    PARTITION BY RANGE (id);
ALTER TABLE outbox_message_archive ATTACH PARTITION event_archive_default DEFAULT;
COMMIT;
