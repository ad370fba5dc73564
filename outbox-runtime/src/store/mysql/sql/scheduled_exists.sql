-- ?1 event type, ?2 [business key, ...].
SELECT EXISTS (
    SELECT 1 FROM outbox_scheduled
    WHERE event_type = ?1 AND business_key IS NOT NULL AND business_key IN (?2)
)
