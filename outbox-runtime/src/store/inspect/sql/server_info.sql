-- Returns the version, and the time in milliseconds since 1970.

-- on postgres
SELECT current_setting('server_version'), (extract(epoch FROM statement_timestamp()) * 1000)::bigint

-- on sqlite
SELECT sqlite_version(), CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
SELECT version(), utc_timestamp(6)
