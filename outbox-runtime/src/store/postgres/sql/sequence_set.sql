-- $1 consumer, $2 stream, $3 number.
UPDATE inbox_sequence
SET number = $3, aggregate = NULL, occurred_at = NULL, changed_at = clock_timestamp()
WHERE consumer = $1 AND stream = $2
