\set ON_ERROR_STOP on
BEGIN;
SET LOCAL lock_timeout = '5s';
LOCK outbox_message_archive;
CREATE TABLE :"part" (LIKE outbox_message_archive INCLUDING ALL);
WITH moved AS (DELETE FROM event_archive_default WHERE id >= :from AND id < :to RETURNING *)
INSERT INTO :"part" SELECT * FROM moved;
ALTER TABLE outbox_message_archive ATTACH PARTITION :"part" FOR VALUES FROM (:from) TO (:to);
COMMIT;
