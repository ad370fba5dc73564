-- ?1 consumer, ?2 stream, ?3 number.
UPDATE inbox_sequence
SET number = ?3, aggregate = NULL, occurred_at = NULL, changed_at = CAST(unixepoch('subsec') * 1000 AS INTEGER)
WHERE consumer = ?1 AND stream = ?2
