-- $1 a consumer, $2 the event type that marks it as reading the history.

-- on postgres, sqlite
DELETE FROM inbox_consumer WHERE consumer = $1 AND event_type = $2

-- on mysql
SELECT id FROM inbox_consumer WHERE consumer = ?1 AND event_type = ?2;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_consumer AS own FORCE INDEX (PRIMARY) ON own.id = found.id
