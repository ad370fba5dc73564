-- Counts the rows with a minimum age of ?1 milliseconds among the first ?2 requests.
SELECT count(*)
FROM (SELECT claimed_at FROM outbox_request ORDER BY claimed_at LIMIT ?2) AS oldest
WHERE claimed_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1
