-- Returns the valid leases of consumers: the owner, the end, the number of partitions, and the instance's lag in
-- milliseconds. For a consumer, `published_at` is the time before which it has finished all messages.
SELECT
    lease.owner,
    lease.ends_at,
    (SELECT count(*) FROM inbox_partition AS own WHERE own.owner = lease.owner),
    timestampdiff(MICROSECOND, lease.published_at, utc_timestamp(6)) DIV 1000
FROM outbox_lease AS lease
WHERE lease.role = 'consumer' AND lease.ends_at > utc_timestamp(6)
ORDER BY lease.owner
