-- $1 table, $2 number of ids. Other programs may have inserted higher ids than the counter has.
INSERT INTO {schema}.sqlite_sequence (name, seq)
SELECT $1, 0 WHERE NOT EXISTS (SELECT 1 FROM {schema}.sqlite_sequence WHERE name = $1);

UPDATE {schema}.sqlite_sequence SET seq = max(seq, (SELECT coalesce(max({id}), 0) FROM {table})) + $2 WHERE name = $1;

WITH RECURSIVE outbox_offset (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM outbox_offset WHERE n < $2)
SELECT seq - $2 + n FROM {schema}.sqlite_sequence, outbox_offset WHERE name = $1 ORDER BY n
