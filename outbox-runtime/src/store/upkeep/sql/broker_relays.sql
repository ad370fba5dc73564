-- Returns the number of running relays, and of those that take shards.

-- on postgres
SELECT count(*), count(CASE WHEN coalesce(max_shards, 1) > 0 THEN 1 END)
FROM outbox_lease
WHERE role = 'relay' AND ends_at > clock_timestamp()

-- on sqlite
SELECT count(*), count(CASE WHEN coalesce(max_shards, 1) > 0 THEN 1 END)
FROM outbox_lease
WHERE role = 'relay' AND ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
SELECT count(*), count(CASE WHEN coalesce(max_shards, 1) > 0 THEN 1 END)
FROM outbox_lease
WHERE role = 'relay' AND ends_at > utc_timestamp(6)
