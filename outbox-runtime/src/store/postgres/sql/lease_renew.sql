-- $1 owner, $2 lease in seconds, $3 seconds since the owner last published or NULL, $4 its maximum number of shards or
-- NULL, $5 number of the list of consumers that it uses, $6 ids of its handlers, $7 its process, $8 its health,
-- $9 the same as JSON.
-- Renews the lease and deletes the expired leases of others. Those of consumers are left to consumers for a day, so
-- that these notice the crash. Returns the other leases of the same role, the shards and partitions of the owner, the
-- number of the current list of consumers, and whether the lease of a relay or of consumers had expired. Returns no
-- row if the owner's lease was deleted.
WITH renewed AS (
    UPDATE outbox_lease AS lease
    SET
        ends_at = clock_timestamp() + $2 * interval '1 second',
        published_at = clock_timestamp() - $3 * interval '1 second',
        max_shards = $4,
        consumer_list = $5,
        handlers = $6,
        process = $7,
        health = $8,
        health_reasons = $9
    WHERE lease.owner = $1
    RETURNING lease.role
),
ended AS MATERIALIZED (
    SELECT other.owner
    FROM outbox_lease AS other
    WHERE other.ends_at < clock_timestamp() AND other.owner <> $1
        AND EXISTS (
            SELECT FROM renewed
            WHERE other.role <> 'consumer'
                OR renewed.role = 'consumer'
                OR other.ends_at < clock_timestamp() - interval '1 day'
        )
    FOR UPDATE SKIP LOCKED
),
-- The foreign key would lock the shards in any order, and could deadlock with an operator or a relay.
locked AS MATERIALIZED (
    SELECT own.shard FROM outbox_shard AS own WHERE own.owner IN (SELECT owner FROM ended) ORDER BY own.shard FOR UPDATE
),
removed AS (
    DELETE FROM outbox_lease AS lease
    USING ended
    WHERE lease.owner = ended.owner AND (SELECT count(*) FROM locked) >= 0
    RETURNING lease.role
)
SELECT
    others.instances,
    others.older,
    others.reserved,
    others.published,
    others.next_end,
    owned.shards,
    owned.epochs,
    owned.positions,
    ARRAY(SELECT own.partition FROM inbox_partition AS own WHERE own.owner = $1 ORDER BY own.partition),
    (SELECT service.consumer_list FROM inbox_group AS service),
    EXISTS (SELECT FROM removed WHERE removed.role <> 'retention')
FROM renewed
CROSS JOIN LATERAL (
    SELECT
        count(*) FILTER (WHERE other.max_shards IS NULL) AS instances,
        count(*) FILTER (WHERE other.max_shards IS NULL AND other.owner < $1) AS older,
        coalesce(sum(other.max_shards), 0) AS reserved,
        min(extract(epoch FROM clock_timestamp() - other.published_at))::float8 AS published,
        min(extract(epoch FROM other.ends_at - clock_timestamp()))::float8 AS next_end
    FROM outbox_lease AS other
    WHERE other.role = renewed.role AND other.owner <> $1 AND other.ends_at > clock_timestamp()
) AS others
CROSS JOIN LATERAL (
    SELECT
        coalesce(array_agg(own.shard), '{}') AS shards,
        coalesce(array_agg(own.epoch), '{}') AS epochs,
        coalesce(array_agg(own.position), '{}') AS positions
    FROM outbox_shard AS own
    WHERE own.owner = $1
) AS owned
