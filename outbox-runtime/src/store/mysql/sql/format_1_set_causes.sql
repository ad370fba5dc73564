-- Tables of format 1 never existed on MySQL.
DO 0
