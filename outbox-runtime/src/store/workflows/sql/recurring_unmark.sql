-- Lets invalid schedules be evaluated again, because a newer release may know their time zones.

-- on postgres, sqlite, mysql
UPDATE outbox_recurring SET problem = NULL WHERE problem IS NOT NULL
