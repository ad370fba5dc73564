-- $1 sequence or NULL, $2 table, $3 id column. Returns the sequence of the ids, or NULL. A column does not always own
-- the sequence in its default.
SELECT coalesce(to_regclass(coalesce($1, pg_get_serial_sequence($2, $3))), (
    SELECT refobjid::regclass
    FROM pg_attribute
    JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = pg_attrdef.oid AND refclassid = 'pg_class'::regclass
    WHERE $1 IS NULL AND attrelid = to_regclass($2) AND attname = $3
        AND pg_get_expr(adbin, adrelid) = format('nextval(%L::regclass)', refobjid::regclass)
)) AS sequence
