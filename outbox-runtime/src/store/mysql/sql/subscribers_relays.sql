-- Returns the running relays: owner, whether it claims its share of the shards, and the ids that it serves.
SELECT owner, max_shards IS NULL, handlers
FROM outbox_lease
WHERE role = 'relay' AND ends_at > utc_timestamp(6)
