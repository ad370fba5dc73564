-- $1 consumer, $2 stream.

-- on postgres
SELECT number, aggregate, occurred_at FROM inbox_sequence WHERE consumer = $1 AND stream = $2
FOR NO KEY UPDATE

-- on sqlite
SELECT number, aggregate, occurred_at FROM inbox_sequence WHERE consumer = ?1 AND stream = ?2

-- on mysql
SELECT number, aggregate, occurred_at FROM inbox_sequence WHERE consumer = ?1 AND stream = ?2
FOR UPDATE
