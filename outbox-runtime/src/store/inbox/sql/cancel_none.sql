-- Takes the place of `cancel_kept.sql` if its table does not exist.

-- on postgres, sqlite, mysql
SELECT consumer, message_id FROM inbox_message WHERE false
