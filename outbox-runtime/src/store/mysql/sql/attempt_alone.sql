-- ?1 consumer, ?2 message id. Counts an attempt that runs alone, and returns their number.
INSERT INTO inbox_attempt (consumer, message_id, runs_alone, started_at) VALUES (?1, ?2, 1, utc_timestamp(6))
ON DUPLICATE KEY UPDATE runs_alone = runs_alone + 1, started_at = utc_timestamp(6);
SELECT runs_alone FROM inbox_attempt WHERE consumer = ?1 AND message_id = ?2
