-- $1 consumer, $2 stream, $3 its number. Returns the stream's number.

-- on postgres, sqlite
-- Locks a stream, and records that a message is early.
INSERT INTO inbox_sequence AS own (consumer, stream, highest_early)
VALUES ($1, $2, $3)
ON CONFLICT (consumer, stream) DO UPDATE
SET highest_early = CASE WHEN own.highest_early > $3 THEN own.highest_early ELSE $3 END
RETURNING number

-- on mysql
-- Records that a message is early.
INSERT INTO inbox_sequence (consumer, stream, highest_early) VALUES (?1, ?2, ?3)
ON DUPLICATE KEY UPDATE highest_early = if(highest_early > ?3, highest_early, ?3);
SELECT number FROM inbox_sequence WHERE consumer = ?1 AND stream = ?2
