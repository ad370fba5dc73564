-- $1 sequence or NULL, $2 table, $3 id column. Returns the sequence of the ids, or NULL.
SELECT to_regclass(coalesce($1, pg_get_serial_sequence($2, $3))) AS sequence
