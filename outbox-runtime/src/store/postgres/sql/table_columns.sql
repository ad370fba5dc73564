-- $1 table. Returns the name and type of each column, whether it accepts NULL, whether it is generated, whether it
-- is an identity column that refuses other values, and whether it is part of a foreign key.
SELECT attname::text, format_type(coalesce(nullif(typbasetype, 0), atttypid), NULL), NOT attnotnull,
    attgenerated <> '', attidentity = 'a',
    EXISTS (SELECT 1 FROM pg_constraint WHERE conrelid = attrelid AND contype = 'f' AND attnum = ANY (conkey))
FROM pg_attribute
JOIN pg_type ON pg_type.oid = atttypid
WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped
