-- Returns whether a value that does not fit its column fails a statement.
SELECT find_in_set('STRICT_TRANS_TABLES', @@sql_mode) OR find_in_set('STRICT_ALL_TABLES', @@sql_mode)
