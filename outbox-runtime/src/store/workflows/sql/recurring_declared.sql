-- Returns the schedules that programs have declared.

-- on postgres, sqlite, mysql
SELECT name, declared_with, declared_until, omitted_at FROM outbox_recurring WHERE fingerprint IS NOT NULL
