-- $1 the table `outbox_start`. Returns whether it exists and has had a row.
SELECT coalesce(pg_relation_size(to_regclass($1)) > 0, false)
