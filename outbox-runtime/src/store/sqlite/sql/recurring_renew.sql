-- ?1 names, ?2 their fingerprints, ?3 lease. Returns the names whose stored definition is the instance's.
UPDATE outbox_recurring
SET declared_until = CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?3
WHERE name IN (SELECT value FROM json_each(?1)) AND fingerprint IN (SELECT value FROM json_each(?2))
RETURNING name
