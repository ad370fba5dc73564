-- $1 consumer, $2 stream, $3 number, $4 aggregate, $5 when it occurred, $6 whether it can start the stream, $7 whether
-- it must be the next number. If it writes a row, it returns whether the number was stored, whether early messages may
-- be parked, and the time.

-- on postgres
-- Locks a stream, and stores the number of a message if it is its turn.
INSERT INTO inbox_sequence AS own (consumer, stream, number, aggregate, occurred_at)
VALUES (
    $1,
    $2,
    CASE WHEN $6::boolean THEN $3::bigint END,
    CASE WHEN $6 THEN $4::text END,
    CASE WHEN $6 THEN $5::timestamptz END
)
ON CONFLICT (consumer, stream) DO UPDATE
SET number = $3,
    aggregate = $4,
    occurred_at = $5,
    highest_early = CASE WHEN own.number IS NULL OR own.number < own.highest_early THEN own.highest_early END,
    changed_at = clock_timestamp()
WHERE coalesce(own.aggregate, $4) = $4 AND CASE
    WHEN own.number IS NULL THEN $6
    WHEN own.number >= $3 THEN false
    ELSE NOT $7::boolean OR own.number + 1 = $3
END
RETURNING number IS NOT NULL, highest_early IS NOT NULL, clock_timestamp()

-- on sqlite
-- Stores the number of a message if it is its turn.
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

-- on mysql
-- Stores the number of a message if it is its turn.
INSERT INTO inbox_sequence (consumer, stream) VALUES (?1, ?2) ON DUPLICATE KEY UPDATE number = number;
-- @required
UPDATE inbox_sequence
-- An assignment sees the earlier ones, so this one is the first.
SET highest_early = CASE WHEN number IS NULL OR number < highest_early THEN highest_early END,
    number = ?3, aggregate = ?4, occurred_at = ?5, changed_at = utc_timestamp(6)
WHERE consumer = ?1 AND stream = ?2 AND (aggregate IS NULL OR aggregate = ?4)
    AND CASE WHEN number IS NULL THEN ?6 WHEN number >= ?3 THEN false ELSE NOT ?7 OR number + 1 = ?3 END;
SELECT true, highest_early IS NOT NULL, utc_timestamp(6) FROM inbox_sequence WHERE consumer = ?1 AND stream = ?2
