-- The events that are in both streams, in the order of the direct one, with their arrival from the outbox.
-- Only the first copy in each stream counts.
SELECT MIN(ordering_key), event_key, MIN(arrival) FILTER (WHERE stream = 'outbox')
FROM shadow_message
WHERE problem IS NULL
GROUP BY event_key
HAVING COUNT(DISTINCT stream) = 2
    AND COUNT(DISTINCT ordering_key) = 1 AND MIN(ordering_key) <> ''
    AND MIN(published_at) >= $1
ORDER BY MIN(ordering_key), MIN(arrival) FILTER (WHERE stream = 'direct')
