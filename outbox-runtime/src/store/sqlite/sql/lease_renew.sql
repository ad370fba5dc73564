-- ?1 owner, ?2 lease in milliseconds, ?3 milliseconds since the owner last published or NULL, ?4 its maximum number of
-- shards or NULL, ?5 number of the list of consumers that it uses, ?6 ids of its handlers as JSON, ?7 its process,
-- ?8 its health, ?9 the same as JSON.
UPDATE outbox_lease
SET
    ends_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?2,
    published_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?3,
    max_shards = ?4,
    consumer_list = ?5,
    handlers = ?6,
    process = ?7,
    health = ?8,
    health_reasons = ?9
WHERE owner = ?1
