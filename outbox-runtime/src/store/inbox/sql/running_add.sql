-- $1 instance, $2 consumer, $3 message id, $4 event type, $5 call, $6 whether it is on time, $7 time of its event, $8
-- how long it has been running.

-- on postgres
INSERT INTO inbox_running (instance, consumer, message_id, event_type, call_name, is_on_time, occurred_at, started_at)
VALUES ($1, $2, $3, $4, $5, $6, $7, clock_timestamp() - $8 * interval '1 second')

-- on sqlite
INSERT INTO inbox_running (instance, consumer, message_id, event_type, call_name, is_on_time, occurred_at, started_at)
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?8)

-- on mysql
INSERT INTO inbox_running (instance, consumer, message_id, event_type, call_name, is_on_time, occurred_at, started_at)
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, utc_timestamp(6) - INTERVAL ?8 * 1000 MICROSECOND)
