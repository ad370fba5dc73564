-- Returns the consumer group, which is named after its service by default, and the producer of the newest event.

-- on postgres, sqlite
SELECT (SELECT consumer_group FROM inbox_group), (SELECT CAST(producer AS text) FROM outbox_message ORDER BY id DESC LIMIT 1)

-- on mysql
SELECT (SELECT consumer_group FROM inbox_group), (SELECT producer FROM outbox_message ORDER BY id DESC LIMIT 1)
