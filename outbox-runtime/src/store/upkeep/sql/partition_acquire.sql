-- $1 owner, $2 number of partitions, $3 maximum number to acquire.

-- on postgres
UPDATE inbox_partition AS own
SET owner = $1
FROM (
    SELECT free.partition
    FROM inbox_partition AS free
    WHERE free.owner IS NULL AND free.partition < $2
    ORDER BY free.partition
    LIMIT $3
    FOR UPDATE SKIP LOCKED
) AS free
WHERE own.partition = free.partition
RETURNING own.partition

-- on sqlite
-- Acquires nothing if the owner's lease was deleted since its renewal, because only that deletion releases partitions.
UPDATE inbox_partition
SET owner = ?1
WHERE partition IN (
    SELECT free.partition
    FROM inbox_partition AS free
    WHERE free.owner IS NULL AND free.partition < ?2
    ORDER BY free.partition
    LIMIT ?3
)
    AND EXISTS (SELECT 1 FROM outbox_lease AS lease WHERE lease.owner = ?1)
RETURNING partition

-- on mysql
-- Acquires nothing if the owner's lease was deleted since its renewal, because only that deletion releases partitions.
-- @required
SELECT 1 FROM outbox_lease WHERE owner = ?1 LOCK IN SHARE MODE;
-- @result
SELECT `partition` FROM inbox_partition FORCE INDEX (PRIMARY) WHERE owner IS NULL AND `partition` < ?2
    ORDER BY 1 LIMIT ?3 FOR UPDATE SKIP LOCKED;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN inbox_partition AS own FORCE INDEX (PRIMARY) ON own.partition = found.partition
SET own.owner = ?1
