-- Returns whether a row can have a key that depends on the declaration of tenants.

-- on postgres, sqlite, mysql
SELECT EXISTS (SELECT 1 FROM outbox_message)
    OR EXISTS (SELECT 1 FROM outbox_scheduled)
    OR EXISTS (SELECT 1 FROM outbox_recurring WHERE fingerprint IS NULL)
    OR EXISTS (SELECT 1 FROM outbox_request)
    OR EXISTS (SELECT 1 FROM inbox_message)
    OR EXISTS (SELECT 1 FROM inbox_call)
    OR EXISTS (SELECT 1 FROM inbox_saga)
    OR EXISTS (SELECT 1 FROM inbox_sequence)
