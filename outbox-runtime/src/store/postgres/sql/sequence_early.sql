-- Locks a stream, and records that a message is early. $1 consumer, $2 stream, $3 its number. Returns the stream's number.
INSERT INTO inbox_sequence AS own (consumer, stream, highest_early)
VALUES ($1, $2, $3)
ON CONFLICT (consumer, stream) DO UPDATE
SET highest_early = CASE WHEN own.highest_early > $3 THEN own.highest_early ELSE $3 END
RETURNING number
