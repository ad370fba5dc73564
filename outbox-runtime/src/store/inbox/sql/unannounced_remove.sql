-- $1 ids.

-- on postgres, sqlite, mysql
DELETE FROM outbox_unannounced
WHERE id = ANY ($1::bigint[]) -- only postgres
WHERE id IN (SELECT value FROM json_each(?1)) -- only sqlite
WHERE id IN (?1) -- only mysql
