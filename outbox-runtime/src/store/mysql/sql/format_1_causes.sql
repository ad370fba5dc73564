-- Tables of format 1 never existed on MySQL.
SELECT 0, NULL LIMIT 0
