-- on postgres
-- $1 owner, $2 role, $3 lease in seconds, $4 number of the list of consumers that the owner uses, $5 ids of its
-- handlers. The last two can be NULL.
INSERT INTO outbox_lease (owner, role, ends_at, consumer_list, handlers)
VALUES ($1, $2, clock_timestamp() + $3 * interval '1 second', $4, $5)
ON CONFLICT DO NOTHING

-- on sqlite
-- ?1 owner, ?2 role, ?3 lease in milliseconds, ?4 number of the list of consumers that the owner uses, ?5 ids of its
-- handlers as JSON. The last two can be NULL.
INSERT INTO outbox_lease (owner, role, ends_at, consumer_list, handlers)
VALUES (?1, ?2, CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?3, ?4, ?5)
ON CONFLICT DO NOTHING

-- on mysql
-- ?1 owner, ?2 role, ?3 lease in milliseconds, ?4 number of the list of consumers that the owner uses, ?5 ids of its
-- handlers. The last two can be NULL.
INSERT INTO outbox_lease (owner, role, ends_at, consumer_list, handlers)
VALUES (?1, ?2, utc_timestamp(6) + INTERVAL ?3 * 1000 MICROSECOND, ?4, ?5)
ON DUPLICATE KEY UPDATE role = role
