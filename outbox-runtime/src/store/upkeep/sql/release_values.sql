-- $1 a text, $2 maximum number of rows. Returns the values of `content` in a query that contain the text. A label is
-- searched in quotes, like a name in JSON.

-- on postgres, sqlite, mysql
SELECT CASE WHEN octet_length(content) <= 262144 THEN content END
FROM (SELECT CAST(content AS text) AS content FROM ({rows}) AS whole LIMIT $2) AS found -- only postgres, sqlite
FROM (SELECT CAST(content AS CHAR) AS content FROM ({rows}) AS whole LIMIT ?2) AS found -- only mysql
WHERE strpos('"' || content || '"', $1) > 0 -- only postgres
WHERE instr('"' || content || '"', ?1) > 0 -- only sqlite
WHERE instr(CAST(concat('"', content, '"') AS BINARY), CAST(?1 AS BINARY)) > 0 -- only mysql
LIMIT 100
