-- $1 name of a setting, $2 its value until the end of the transaction, or NULL for its default.
SELECT set_config($1, $2, true)
