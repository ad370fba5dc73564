-- Returns the id of the server with the time of its start, and whether it is read-only.
SELECT concat(uuid_short() >> 24), concat(@@read_only) NOT IN ('0', 'OFF') OR @@innodb_read_only
