-- $1 group. Returns its consumers that read or have read the history, and an empty text for the group.

-- on postgres, sqlite, mysql
SELECT DISTINCT consumer FROM outbox_subscription WHERE consumer_group = $1
