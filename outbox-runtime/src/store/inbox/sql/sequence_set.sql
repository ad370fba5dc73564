-- $1 consumer, $2 stream, $3 number.

-- on postgres
UPDATE inbox_sequence
SET number = $3, aggregate = NULL, occurred_at = NULL, changed_at = clock_timestamp()
WHERE consumer = $1 AND stream = $2

-- on sqlite
UPDATE inbox_sequence
SET number = ?3, aggregate = NULL, occurred_at = NULL, changed_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE consumer = ?1 AND stream = ?2

-- on mysql
UPDATE inbox_sequence
SET number = ?3, aggregate = NULL, occurred_at = NULL, changed_at = utc_timestamp(6)
WHERE consumer = ?1 AND stream = ?2
