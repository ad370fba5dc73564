-- $1 id of a call. Returns the provider's newest answers to calls with its name, without very large ones.

-- on postgres, sqlite, mysql
-- `+` makes SQLite read the newest rows first, instead of sorting all calls with this name.
SELECT answer
FROM inbox_call
WHERE name = (SELECT own.name FROM inbox_call AS own WHERE own.id = $1) -- only postgres, mysql
WHERE +name = (SELECT own.name FROM inbox_call AS own WHERE own.id = ?1) -- only sqlite
    AND state = 'answered'
    AND octet_length(answer) <= 65536
ORDER BY id DESC
LIMIT 20
