-- Deletes the delays that are older than a day.
SELECT DISTINCT minute FROM inbox_delay WHERE minute < unix_timestamp() DIV 60 - 1441 ORDER BY 1;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_delay AS own FORCE INDEX (PRIMARY) ON own.minute = found.minute
