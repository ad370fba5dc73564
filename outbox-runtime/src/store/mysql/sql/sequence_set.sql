-- ?1 consumer, ?2 stream, ?3 number.
UPDATE inbox_sequence
SET number = ?3, aggregate = NULL, occurred_at = NULL, changed_at = utc_timestamp(6)
WHERE consumer = ?1 AND stream = ?2
