-- Stores the number of a message if it is its turn. ?1 consumer, ?2 stream, ?3 number, ?4 aggregate,
-- ?5 when it occurred, ?6 whether it can start the stream, ?7 whether it must be the next number. If it writes a row,
-- it returns whether the number was stored, whether early messages may be parked, and the time.
INSERT INTO inbox_sequence (consumer, stream) VALUES (?1, ?2) ON DUPLICATE KEY UPDATE number = number;
-- @required
UPDATE inbox_sequence
-- An assignment sees the earlier ones, so this one is the first.
SET highest_early = CASE WHEN number IS NULL OR number < highest_early THEN highest_early END,
    number = ?3, aggregate = ?4, occurred_at = ?5, changed_at = utc_timestamp(6)
WHERE consumer = ?1 AND stream = ?2 AND (aggregate IS NULL OR aggregate = ?4)
    AND CASE WHEN number IS NULL THEN ?6 WHEN number >= ?3 THEN false ELSE NOT ?7 OR number + 1 = ?3 END;
SELECT true, highest_early IS NOT NULL, utc_timestamp(6) FROM inbox_sequence WHERE consumer = ?1 AND stream = ?2
