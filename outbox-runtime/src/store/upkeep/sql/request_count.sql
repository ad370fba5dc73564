-- on postgres
-- Counts the rows with a minimum age of $1 seconds among the first $2 requests.
SELECT count(*)
FROM (SELECT claimed_at FROM outbox_request ORDER BY claimed_at LIMIT $2) AS oldest
WHERE claimed_at < statement_timestamp() - $1 * interval '1 second'

-- on sqlite
-- Counts the rows with a minimum age of ?1 milliseconds among the first ?2 requests.
SELECT count(*)
FROM (SELECT claimed_at FROM outbox_request ORDER BY claimed_at LIMIT ?2) AS oldest
WHERE claimed_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1

-- on mysql
-- Counts the rows with a minimum age of ?1 milliseconds among the first ?2 requests.
SELECT count(*)
FROM (SELECT claimed_at FROM outbox_request ORDER BY claimed_at LIMIT ?2) AS oldest
WHERE claimed_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
