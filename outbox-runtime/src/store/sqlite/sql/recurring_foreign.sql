-- ?1 event type and ?2 producer of a tick, ?3 and ?4 the range of names to search. Returns whether this service raises
-- such ticks itself, and none of them with that producer.
SELECT
    EXISTS (
        SELECT 1 FROM outbox_recurring
        WHERE name >= ?3 AND name < ?4 AND event_type = ?1
            AND (declared_until IS NULL OR declared_until > CAST(unixepoch('subsec') * 1000 AS INTEGER))
    )
    AND NOT EXISTS (SELECT 1 FROM outbox_recurring WHERE name >= ?3 AND name < ?4 AND event_type = ?1 AND producer = ?2)
