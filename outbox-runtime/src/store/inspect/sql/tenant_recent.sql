-- $1 maximum number of rows. Returns the different headers of the newest events, which can be invalid JSON.

-- on postgres, sqlite, mysql
SELECT DISTINCT headers
FROM (SELECT CAST(headers AS text) AS headers FROM outbox_message ORDER BY id DESC LIMIT $1) AS newest -- only postgres, sqlite
FROM (SELECT headers FROM outbox_message ORDER BY id DESC LIMIT ?1) AS newest -- only mysql
