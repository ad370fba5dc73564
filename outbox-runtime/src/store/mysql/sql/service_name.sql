-- Returns the consumer group, which is named after its service by default, or else the producer of the newest event.
SELECT coalesce(
    (SELECT consumer_group FROM inbox_group),
    (SELECT producer FROM outbox_message ORDER BY id DESC LIMIT 1)
)
