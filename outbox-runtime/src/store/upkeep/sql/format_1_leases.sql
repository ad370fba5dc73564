-- on postgres
-- Counts the leases in tables of format 1.
SELECT count(*) FROM (
    SELECT instance FROM outbox_relay WHERE lease_until > clock_timestamp()
    UNION SELECT instance FROM inbox_member WHERE lease_until > clock_timestamp()
    UNION SELECT owner FROM outbox_shard WHERE owner IS NOT NULL AND lease_until > clock_timestamp()
    UNION SELECT owner FROM inbox_partition WHERE owner IS NOT NULL AND lease_until > clock_timestamp()
    UNION SELECT owner FROM outbox_cleaner WHERE owner IS NOT NULL AND lease_until > clock_timestamp()
) AS held

-- on sqlite
-- Counts the leases in tables of format 1.
SELECT count(*) FROM (
    SELECT instance FROM outbox_relay WHERE lease_until > unixepoch('subsec') * 1000
    UNION SELECT instance FROM inbox_member WHERE lease_until > unixepoch('subsec') * 1000
    UNION SELECT owner FROM outbox_shard WHERE owner IS NOT NULL AND lease_until > unixepoch('subsec') * 1000
    UNION SELECT owner FROM inbox_partition WHERE owner IS NOT NULL AND lease_until > unixepoch('subsec') * 1000
    UNION SELECT owner FROM outbox_cleaner WHERE owner IS NOT NULL AND lease_until > unixepoch('subsec') * 1000
) AS held

-- on mysql
-- Tables of format 1 never existed on MySQL.
SELECT 0
