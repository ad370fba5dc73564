-- ?1 consumer, ?2 stream.
SELECT number, aggregate, occurred_at FROM inbox_sequence WHERE consumer = ?1 AND stream = ?2
FOR UPDATE
