-- Tables of format 1 never existed on MySQL.
SELECT 0
