-- Returns the number of running relays, and of those that take shards.
SELECT count(*), count(CASE WHEN coalesce(max_shards, 1) > 0 THEN 1 END)
FROM outbox_lease
WHERE role = 'relay' AND ends_at > clock_timestamp()
