-- $1 the outbox table, $2 the table of scheduled events. Returns the settings under which events can be lost: whether
-- one breaks the proof that the relay skips no event, its code, the problem and the remedy.
WITH log AS MATERIALIZED (
    SELECT class.oid::regclass AS name, class.relpersistence, ids.name AS ids
    FROM pg_class AS class
    LEFT JOIN LATERAL (
        SELECT CASE WHEN own.attidentity <> '' THEN pg_get_serial_sequence($1, 'id')::regclass ELSE (
            SELECT link.refobjid::regclass
            FROM pg_attrdef AS fallback
            JOIN pg_depend AS link ON link.classid = 'pg_attrdef'::regclass AND link.objid = fallback.oid
            JOIN pg_sequence ON seqrelid = link.refobjid AND link.refclassid = 'pg_class'::regclass
            WHERE fallback.adrelid = own.attrelid AND fallback.adnum = own.attnum
                AND pg_get_expr(fallback.adbin, fallback.adrelid) LIKE 'nextval(%)'
            LIMIT 1
        ) END AS name
        FROM pg_attribute AS own
        WHERE own.attrelid = class.oid AND own.attname = 'id'
    ) AS ids ON true
    WHERE class.oid = $1::text::regclass
)
SELECT
    hidden.name = $1::text::regclass, 'row_security',
    format('row-level security can hide events in %s from the role %I', hidden.name, current_user),
    format(
        'give the relay a role with BYPASSRLS, or a policy that shows it all rows, or run '
            || 'ALTER TABLE %s DISABLE ROW LEVEL SECURITY;',
        hidden.name
    )
FROM (VALUES ($1::text::regclass), ($2::text::regclass)) AS hidden (name)
WHERE outbox_hides_rows(hidden.name)
UNION ALL
SELECT
    true, 'no_sequence',
    format('%s is not a table whose ids come from a sequence', name),
    'make `id` an identity column of a table again'
FROM log
WHERE ids IS NULL
UNION ALL
SELECT
    true, CASE WHEN seqcache <> 1 THEN 'sequence_cache' ELSE 'sequence_order' END,
    format(
        'the ids of %s have %s, so the relay can skip events', name,
        CASE WHEN seqcache <> 1 THEN 'CACHE ' || seqcache WHEN seqcycle THEN 'CYCLE' ELSE 'a negative INCREMENT' END
    ),
    format('ALTER SEQUENCE %s CACHE 1 NO CYCLE INCREMENT %s;', ids, abs(seqincrement))
FROM log
JOIN pg_sequence ON seqrelid = ids
WHERE seqcache <> 1 OR seqincrement < 0 OR seqcycle
UNION ALL
SELECT
    true, 'sequence_behind',
    format('the sequence of %s is behind its highest id, so the relay would skip new events', name),
    format('SELECT setval(%L, (SELECT max(id) FROM %s));', ids, name)
FROM log
WHERE CASE WHEN has_sequence_privilege(ids, 'SELECT, USAGE') THEN pg_sequence_last_value(ids) END
    < (SELECT max(id) FROM outbox_message)
UNION ALL
SELECT
    true, 'subscribed',
    format('the subscription %I writes to %s, with ids in another order than their commits', subname, name),
    format('run the relay on the publishing database, or ALTER SUBSCRIPTION %I DISABLE;', subname)
FROM log
JOIN pg_subscription_rel ON srrelid = name
JOIN pg_subscription AS subscription ON subscription.oid = srsubid
WHERE subenabled
UNION ALL
SELECT
    false, 'unlogged',
    format('%s is unlogged, so a crash or a failover loses its events', name),
    format('ALTER TABLE %s SET LOGGED;', name)
FROM log
WHERE relpersistence = 'u'
