-- $1 table. Returns the fields of `ForeignKeyColumn`.
SELECT conname::text, own.attname::text, relname::text, other.attname::text, condeferred
FROM pg_constraint
CROSS JOIN unnest(conkey, confkey) AS part (own_number, other_number)
JOIN pg_class ON pg_class.oid = confrelid
JOIN pg_attribute AS own ON own.attrelid = conrelid AND own.attnum = own_number
JOIN pg_attribute AS other ON other.attrelid = confrelid AND other.attnum = other_number
WHERE conrelid = to_regclass($1) AND contype = 'f'
ORDER BY conname
