-- $1 event type, $2 consumer, $3 whether the list of consumers has lacked it, $4 the time since the first event. It needs
-- only the privilege INSERT.

-- on postgres, sqlite, mysql
INSERT INTO outbox_unannounced (event_type, consumer, is_unlisted, since)
VALUES ($1, $2, $3, clock_timestamp() - $4 * interval '1 second') -- only postgres
VALUES (?1, ?2, ?3, CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?4) -- only sqlite
VALUES (?1, ?2, ?3, utc_timestamp(6) - INTERVAL ?4 * 1000 MICROSECOND) -- only mysql
