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
    CASE
        WHEN element.id = 'numeric'::regtype THEN 'decimal'
        WHEN element.id = ANY ('{smallint, integer, bigint}'::regtype[]) THEN 'integer'
        WHEN element.id = 'real'::regtype THEN 'float'
        WHEN element.id = ANY ('{timestamptz, timestamp, timetz, time, interval}'::regtype[]) THEN 'time'
    END AS conversion,
    -- The lowest 11 bits of the modifier, with a sign. An interval without a precision has -1 there.
    CASE WHEN element.modifier >= 0
        THEN (((element.modifier - 4 * (element.id = 'numeric'::regtype)::int) & 2047) # 1024) - 1024 END AS digits,
    element.arrays,
    (SELECT json_agg(enumlabel)::text FROM pg_enum WHERE enumtypid IN (atttypid, typbasetype)) AS labels
FROM pg_attribute
JOIN pg_type ON pg_type.oid = atttypid
-- The type inside all domains and arrays.
CROSS JOIN LATERAL (
    WITH RECURSIVE layer (id, modifier, arrays, depth) AS (
        SELECT atttypid, atttypmod, 0, 0
        UNION ALL
        SELECT coalesce(nullif(wrapper.typbasetype, 0), wrapper.typelem), greatest(modifier, wrapper.typtypmod),
            arrays + (wrapper.typbasetype = 0)::int, depth + 1
        FROM layer
        JOIN pg_type AS wrapper ON wrapper.oid = id AND (wrapper.typbasetype <> 0 OR wrapper.typcategory = 'A')
    )
    SELECT id, modifier, arrays FROM layer ORDER BY depth DESC LIMIT 1
) AS element
WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped
ORDER BY attnum
