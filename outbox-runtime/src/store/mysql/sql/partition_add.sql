-- ?1 number of partitions.
INSERT INTO inbox_partition (`partition`)
SELECT high.slot * 256 + low.slot FROM outbox_slot AS high CROSS JOIN outbox_slot AS low
WHERE high.slot <= ?1 DIV 256 AND high.slot * 256 + low.slot < ?1
    AND NOT EXISTS (SELECT 1 FROM inbox_partition AS known WHERE known.partition = high.slot * 256 + low.slot)
ORDER BY 1
ON DUPLICATE KEY UPDATE owner = inbox_partition.owner
