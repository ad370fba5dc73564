-- $1 names, $2 their fingerprints, $3 lease. Returns the names whose stored definition is the instance's.
UPDATE outbox_recurring
SET declared_until = clock_timestamp() + $3 * interval '1 second'
WHERE name IN (SELECT name FROM outbox_recurring WHERE name = ANY ($1) ORDER BY name FOR UPDATE)
    AND fingerprint = ANY ($2)
RETURNING name
