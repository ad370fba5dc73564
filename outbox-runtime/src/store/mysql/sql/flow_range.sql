-- ?1 only events since, ?2 only events before, or NULL. Returns the lowest and the highest of their ids, or 0.
SELECT coalesce(min(id), 0), coalesce(max(id), 0)
FROM outbox_message
WHERE occurred_at >= ?1 AND (?2 IS NULL OR occurred_at < ?2)
