-- on postgres
SELECT EXISTS (SELECT FROM outbox_shard AS free WHERE free.owner IS NULL)

-- on sqlite, mysql
SELECT EXISTS (SELECT 1 FROM outbox_shard WHERE owner IS NULL)
