-- $1 consumer, $2 message id, $3 its number of runs as a suspect, which is negative if the last one was long.

-- on postgres, sqlite, mysql
UPDATE inbox_attempt SET runs_alone = $3 WHERE consumer = $1 AND message_id = $2
