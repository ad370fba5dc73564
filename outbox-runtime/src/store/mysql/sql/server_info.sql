-- Returns the version, and the time in milliseconds since 1970.
SELECT version(), utc_timestamp(6)
