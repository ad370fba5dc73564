-- $1 owner. Returns the other leases of the same role: how many have no maximum number of shards, how many of these are
-- older, the sum of the maximums, the milliseconds since one of them last published, and until the next one ends. The
-- last column is the number of the current list of consumers.

-- not on postgres

-- on sqlite
SELECT
    count(*) FILTER (WHERE other.max_shards IS NULL),
    count(*) FILTER (WHERE other.max_shards IS NULL AND other.owner < ?1),
    coalesce(sum(other.max_shards), 0),
    CAST(unixepoch('subsec') * 1000 AS INTEGER) - max(other.published_at),
    min(other.ends_at) - CAST(unixepoch('subsec') * 1000 AS INTEGER),
    (SELECT service.consumer_list FROM inbox_group AS service)
FROM outbox_lease AS other
WHERE other.owner <> ?1 AND other.role = (SELECT role FROM outbox_lease WHERE owner = ?1)

-- on mysql
SELECT
    count(CASE WHEN other.max_shards IS NULL THEN 1 END),
    count(CASE WHEN other.max_shards IS NULL AND other.owner < ?1 THEN 1 END),
    coalesce(sum(other.max_shards), 0),
    timestampdiff(MICROSECOND, max(other.published_at), utc_timestamp(6)) DIV 1000,
    ceil(timestampdiff(MICROSECOND, utc_timestamp(6), min(other.ends_at)) / 1000),
    (SELECT service.consumer_list FROM inbox_group AS service)
FROM outbox_lease AS other
WHERE other.owner <> ?1 AND other.ends_at > utc_timestamp(6)
    AND other.role = (SELECT role FROM outbox_lease WHERE owner = ?1)
