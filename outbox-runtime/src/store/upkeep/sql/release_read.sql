-- Returns the crate, the hash and the names of all rows, the newest first. The names of old rows are NULL.

-- on postgres, sqlite, mysql
SELECT crate_name, hash, CASE
    WHEN id > (SELECT max(id) - 100 FROM outbox_release) OR id IN (SELECT max(id) FROM outbox_release GROUP BY crate_name)
    THEN declared
END
FROM outbox_release
ORDER BY id DESC
