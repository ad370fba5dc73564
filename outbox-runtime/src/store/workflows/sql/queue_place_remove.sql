-- $1 consumer, $2 ids of calls.

-- on postgres, sqlite, mysql
DELETE FROM inbox_place
WHERE consumer = $1 AND call_id = ANY ($2::bigint[]) -- only postgres
WHERE consumer = ?1 AND call_id IN (SELECT value FROM json_each(?2)) -- only sqlite
WHERE consumer = ?1 AND call_id IN (?2) -- only mysql
