-- on postgres
SELECT clock_timestamp()

-- on sqlite
SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER)

-- on mysql
SELECT utc_timestamp(6)
