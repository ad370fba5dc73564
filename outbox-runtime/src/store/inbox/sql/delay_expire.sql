-- Deletes the delays that are older than a day.

-- on postgres
DELETE FROM inbox_delay WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM inbox_delay
    WHERE minute < (extract(epoch FROM statement_timestamp()) / 60)::bigint - 1441
    FOR UPDATE SKIP LOCKED
))

-- on sqlite
DELETE FROM inbox_delay WHERE minute < unixepoch() / 60 - 1441

-- on mysql
SELECT DISTINCT minute FROM inbox_delay WHERE minute < unix_timestamp() DIV 60 - 1441 ORDER BY 1;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_delay AS own FORCE INDEX (PRIMARY) ON own.minute = found.minute
