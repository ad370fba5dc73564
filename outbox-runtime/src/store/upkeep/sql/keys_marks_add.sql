-- $1 rule, $2 times in ascending order.

-- on postgres
INSERT INTO inbox_retention_mark (rule, key_time) SELECT $1, unnest($2::bigint[])
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_retention_mark (rule, key_time) SELECT ?1, value FROM json_each(?2) WHERE true
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO inbox_retention_mark (rule, key_time) SELECT ?1, given.value FROM rows_of(?2) AS given
ON DUPLICATE KEY UPDATE key_time = key_time
