-- $1 number of partitions.

-- on postgres
INSERT INTO inbox_partition (partition)
SELECT generate_series(0, $1 - 1)
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_partition (partition)
WITH RECURSIVE number (n) AS (
    SELECT 0 UNION ALL SELECT n + 1 FROM number WHERE n + 1 < ?1
)
SELECT n FROM number WHERE true
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO inbox_partition (`partition`)
SELECT high.slot * 256 + low.slot FROM outbox_slot AS high CROSS JOIN outbox_slot AS low
WHERE high.slot <= ?1 DIV 256 AND high.slot * 256 + low.slot < ?1
    AND NOT EXISTS (SELECT 1 FROM inbox_partition AS known WHERE known.partition = high.slot * 256 + low.slot)
ORDER BY 1
ON DUPLICATE KEY UPDATE owner = inbox_partition.owner
