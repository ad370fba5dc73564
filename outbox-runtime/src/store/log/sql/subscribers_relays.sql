-- on postgres
-- Returns the running relays: owner, whether it acquires its share of the shards, and the ids that it serves as JSON.
SELECT owner, max_shards IS NULL, to_json(handlers)::text
FROM outbox_lease
WHERE role = 'relay' AND ends_at > clock_timestamp()

-- on sqlite
-- Returns the running relays: owner, whether it acquires its share of the shards, and the ids that it serves as JSON.
SELECT owner, max_shards IS NULL, handlers
FROM outbox_lease
WHERE role = 'relay' AND ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
-- Returns the running relays: owner, whether it acquires its share of the shards, and the ids that it serves.
SELECT owner, max_shards IS NULL, handlers
FROM outbox_lease
WHERE role = 'relay' AND ends_at > utc_timestamp(6)
