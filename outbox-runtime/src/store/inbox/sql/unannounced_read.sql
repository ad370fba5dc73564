-- $1 the age at which a row expires. Returns all rows, and whether they have expired.

-- on postgres, sqlite, mysql
SELECT id, event_type, consumer, is_unlisted, since,
    since < statement_timestamp() - $1 * interval '1 second' -- only postgres
    since < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1 -- only sqlite
    since < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND -- only mysql
FROM outbox_unannounced
