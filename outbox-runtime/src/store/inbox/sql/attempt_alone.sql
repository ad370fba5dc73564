-- $1 consumer, $2 message id. Counts an attempt that runs alone, and returns their number.

-- on postgres, sqlite
INSERT INTO inbox_attempt AS own (consumer, message_id, runs_alone)
VALUES ($1, $2, 1)
ON CONFLICT (consumer, message_id) DO UPDATE SET runs_alone = own.runs_alone + 1, started_at = excluded.started_at
RETURNING runs_alone

-- on mysql
INSERT INTO inbox_attempt (consumer, message_id, runs_alone, started_at) VALUES (?1, ?2, 1, utc_timestamp(6))
ON DUPLICATE KEY UPDATE runs_alone = runs_alone + 1, started_at = utc_timestamp(6);
SELECT runs_alone FROM inbox_attempt WHERE consumer = ?1 AND message_id = ?2
