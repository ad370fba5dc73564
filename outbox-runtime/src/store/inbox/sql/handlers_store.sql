-- $1 instance, $2 its handlers: consumer, event type, name of the call, whether that may repeat, and whether a job can be
-- cancelled. Also deletes the rows of instances that have ended. A new instance stores its rows before it has a lease.

-- on postgres
WITH ended AS (
    DELETE FROM inbox_handler
    WHERE (instance, place) IN (
        SELECT instance, place FROM inbox_handler
        WHERE stored_at < statement_timestamp() - interval '1 hour' AND instance <> $1
            AND instance NOT IN (SELECT owner FROM outbox_lease)
        FOR UPDATE SKIP LOCKED
    )
)
INSERT INTO inbox_handler (instance, consumer, event_type, call_name, may_repeat, can_cancel, place)
SELECT $1, given.* FROM unnest($2::text[], $3::text[], $4::text[], $5::boolean[], $6::boolean[]) WITH ORDINALITY AS given
ON CONFLICT (instance, place) DO UPDATE SET stored_at = excluded.stored_at

-- on sqlite
DELETE FROM inbox_handler
WHERE stored_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - 3600000 AND instance NOT IN (SELECT owner FROM outbox_lease);
REPLACE INTO inbox_handler (instance, place, consumer, event_type, call_name, may_repeat, can_cancel, stored_at)
SELECT
    ?1, key, value ->> 'consumer', value ->> 'event_type', value ->> 'call_name', value ->> 'may_repeat',
    value ->> 'can_cancel', CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM json_each(?2)

-- on mysql
SELECT DISTINCT instance FROM inbox_handler
WHERE stored_at < utc_timestamp(6) - INTERVAL 1 HOUR AND instance NOT IN (SELECT owner FROM outbox_lease)
ORDER BY 1;
-- @each
DELETE FROM inbox_handler WHERE instance = ?found.instance AND stored_at < utc_timestamp(6) - INTERVAL 1 HOUR;
INSERT INTO inbox_handler (instance, place, consumer, event_type, call_name, may_repeat, can_cancel)
SELECT ?1, given.place, given.consumer, given.event_type, given.call_name, given.may_repeat, given.can_cancel
FROM rows_of(?2) AS given
ON DUPLICATE KEY UPDATE stored_at = utc_timestamp(6)
