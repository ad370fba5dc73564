-- $1 names, $2 their fingerprints, $3 lease. Returns the names whose stored definition is the instance's.

-- on postgres
UPDATE outbox_recurring
SET declared_until = clock_timestamp() + $3 * interval '1 second'
WHERE name IN (SELECT name FROM outbox_recurring WHERE name = ANY ($1) ORDER BY name FOR UPDATE)
    AND fingerprint = ANY ($2)
RETURNING name

-- on sqlite
UPDATE outbox_recurring
SET declared_until = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?3
WHERE name IN (SELECT value FROM json_each(?1)) AND fingerprint IN (SELECT value FROM json_each(?2))
RETURNING name

-- on mysql
SELECT name FROM outbox_recurring WHERE name IN (?1) ORDER BY name;
-- @result
SELECT own.name FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_recurring AS own FORCE INDEX (PRIMARY) ON own.name = found.name
WHERE own.fingerprint IN (?2) FOR UPDATE /*!80000 OF own */;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_recurring AS own FORCE INDEX (PRIMARY) ON own.name = found.name
SET own.declared_until = utc_timestamp(6) + INTERVAL ?3 * 1000 MICROSECOND
