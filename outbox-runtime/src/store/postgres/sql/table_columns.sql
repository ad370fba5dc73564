-- $1 table. Returns the fields of `StoredColumn`. A row trigger before inserts (7) can provide any value.
SELECT attname::text AS name,
    format_type(coalesce(nullif(typbasetype, 0), atttypid), NULL) AS declared_type,
    NOT attnotnull AS is_nullable,
    atthasdef OR attidentity <> '' OR typdefault IS NOT NULL
        OR EXISTS (SELECT 1 FROM pg_trigger WHERE tgrelid = attrelid AND tgtype & 7 = 7) AS has_default,
    attgenerated <> '' AS is_computed,
    attidentity = 'a' AS is_identity,
    EXISTS (SELECT 1 FROM pg_constraint WHERE conrelid = attrelid AND contype = 'f' AND attnum = ANY (conkey))
        AS has_foreign_key,
    coalesce(nullif(typbasetype, 0), atttypid) = ANY ('{timestamptz, timestamp, date}'::regtype[]) AS takes_time,
    -- The lowest 11 bits of the modifier, with a sign.
    CASE WHEN 'numeric'::regtype IN (atttypid, typbasetype)
        THEN (((nullif(greatest(atttypmod, typtypmod), -1) - 4) & 2047) # 1024) - 1024 END AS scale,
    (SELECT json_agg(enumlabel)::text FROM pg_enum WHERE enumtypid IN (atttypid, typbasetype)) AS labels
FROM pg_attribute
JOIN pg_type ON pg_type.oid = atttypid
WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped
ORDER BY attnum
