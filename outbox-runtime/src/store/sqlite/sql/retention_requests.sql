-- ?1 maximum time, ?4 maximum number. Returns the number of deleted rows. There is no archive.
DELETE FROM outbox_request
WHERE rowid IN (SELECT rowid FROM outbox_request WHERE claimed_at < ?1 ORDER BY claimed_at LIMIT ?4);

SELECT changes()
