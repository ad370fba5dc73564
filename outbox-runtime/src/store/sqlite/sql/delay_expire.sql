-- Deletes the delays that are older than a day.
DELETE FROM inbox_delay WHERE minute < unixepoch() / 60 - 1441
