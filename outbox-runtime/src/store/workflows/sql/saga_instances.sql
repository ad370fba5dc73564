-- on postgres
-- Returns the valid leases of consumers: the owner, the end in Unix milliseconds, the number of partitions, and the
-- instance's lag in milliseconds. For a consumer, `published_at` is the time before which it has finished all messages.
SELECT
    lease.owner,
    floor(extract(epoch FROM lease.ends_at) * 1000)::bigint,
    (SELECT count(*) FROM inbox_partition AS own WHERE own.owner = lease.owner),
    (extract(epoch FROM statement_timestamp() - lease.published_at) * 1000)::bigint
FROM outbox_lease AS lease
WHERE lease.role = 'consumer' AND lease.ends_at > statement_timestamp()
ORDER BY lease.owner

-- on sqlite, mysql
-- Returns the valid leases of consumers: the owner, the end, the number of partitions, and the instance's lag in
-- milliseconds. For a consumer, `published_at` is the time before which it has finished all messages.
SELECT
    lease.owner,
    lease.ends_at,
    (SELECT count(*) FROM inbox_partition AS own WHERE own.owner = lease.owner),
    CAST(unixepoch('subsec') * 1000 AS INTEGER) - lease.published_at -- only sqlite
    timestampdiff(MICROSECOND, lease.published_at, utc_timestamp(6)) DIV 1000 -- only mysql
FROM outbox_lease AS lease
WHERE lease.role = 'consumer' AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE lease.role = 'consumer' AND lease.ends_at > utc_timestamp(6) -- only mysql
ORDER BY lease.owner
