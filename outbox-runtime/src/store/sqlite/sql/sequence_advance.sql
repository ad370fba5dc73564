-- Stores the number of a message if it is its turn. ?1 consumer, ?2 stream, ?3 number, ?4 aggregate,
-- ?5 when it occurred, ?6 whether it can start the stream, ?7 whether it must be the next number. If it writes a row,
-- it returns whether the number was stored, whether early messages may be parked, and the time.
INSERT INTO inbox_sequence AS own (consumer, stream, number, aggregate, occurred_at)
VALUES (
    ?1,
    ?2,
    CASE WHEN ?6 THEN ?3 END,
    CASE WHEN ?6 THEN ?4 END,
    CASE WHEN ?6 THEN ?5 END
)
ON CONFLICT (consumer, stream) DO UPDATE
SET number = ?3,
    aggregate = ?4,
    occurred_at = ?5,
    highest_early = CASE WHEN own.number IS NULL OR own.number < own.highest_early THEN own.highest_early END,
    changed_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE coalesce(own.aggregate, ?4) = ?4 AND CASE
    WHEN own.number IS NULL THEN ?6
    WHEN own.number >= ?3 THEN false
    ELSE NOT ?7 OR own.number + 1 = ?3
END
RETURNING number IS NOT NULL, highest_early IS NOT NULL, CAST(unixepoch('subsec') * 1000 AS INTEGER)
