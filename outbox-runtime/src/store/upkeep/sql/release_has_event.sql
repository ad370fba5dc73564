-- $1 event type, $2 maximum number of rows of each table. Returns whether a row has the type, or the tables have more.

-- on postgres, sqlite, mysql
SELECT count(*) >= $2 OR count(CASE WHEN event_type = $1 THEN 1 END) > 0
FROM (
    SELECT * FROM (SELECT event_type FROM outbox_message LIMIT $2) AS raised
    UNION ALL
    SELECT * FROM (SELECT event_type FROM inbox_message LIMIT $2) AS handled
) AS found
