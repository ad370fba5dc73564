-- ?1 a consumer that reads the history, or with ?2 also a group. Ends it, unless an instance reads for it.
DELETE FROM outbox_subscription
WHERE ?2 AND consumer_group = ?1 AND state = 'joined'
    AND NOT EXISTS (SELECT 1 FROM outbox_subscription WHERE consumer_group = ?1 AND active_until > CAST(unixepoch('subsec') * 1000 AS INTEGER));

UPDATE outbox_subscription
SET state = 'forgotten', epoch = epoch + 1
WHERE state = 'reading' AND ?1 <> '' AND (consumer = ?1 OR ?2 AND consumer_group = ?1)
    AND NOT EXISTS (
        SELECT 1 FROM outbox_subscription
        WHERE state = 'reading' AND (consumer = ?1 OR ?2 AND consumer_group = ?1) AND active_until > CAST(unixepoch('subsec') * 1000 AS INTEGER)
    )
