-- on postgres
-- $1 event type, $2 business keys.
SELECT EXISTS (SELECT 1 FROM outbox_scheduled WHERE event_type COLLATE "C" = $1 AND business_key = ANY ($2))

-- on sqlite, mysql
-- ?1 event type, ?2 [business key, ...].
SELECT EXISTS (
    SELECT 1 FROM outbox_scheduled
    WHERE event_type = ?1 AND business_key IS NOT NULL AND business_key IN (SELECT value FROM json_each(?2)) -- only sqlite
    WHERE event_type = ?1 AND business_key IS NOT NULL AND business_key IN (?2) -- only mysql
)
