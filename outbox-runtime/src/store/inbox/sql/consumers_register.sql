-- on postgres
-- Registers the handlers of a program: $1 consumers, $2 event types, $3 oldest and $4 newest schema versions, $5
-- whether the list changes, because one of them is new or may be ended, $6 consumer group. Also registers the group if
-- there is none. Has no effect if there is another one.
WITH service AS (
    INSERT INTO inbox_group AS own (consumer_group)
    VALUES ($6)
    ON CONFLICT (only_row) DO UPDATE
        SET consumer_list = own.consumer_list + $5::boolean::integer
        WHERE own.consumer_group = $6
    RETURNING own.consumer_group
)
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, registered_at)
SELECT handler.consumer, handler.event_type, handler.oldest_version, handler.newest_version, statement_timestamp()
FROM service
CROSS JOIN unnest($1::text[], $2::text[], $3::bigint[], $4::bigint[])
    AS handler (consumer, event_type, oldest_version, newest_version)
ORDER BY handler.consumer, handler.event_type, handler.oldest_version
ON CONFLICT (consumer, event_type, oldest_version, newest_version)
    DO UPDATE SET seen_at = clock_timestamp(), ended_at = NULL

-- on sqlite
-- ?1 handlers of a program as [{"consumer", "event_type", "oldest", "newest"}, ...], ?2 whether the list changes,
-- because one of them is new or may be ended, ?3 consumer group. Also registers the group if there is none. Has no
-- effect if there is another one.
INSERT INTO inbox_group (only_row, consumer_group)
VALUES (1, ?3)
ON CONFLICT (only_row) DO UPDATE SET consumer_list = consumer_list + ?2 WHERE consumer_group = ?3;

INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version)
SELECT
    handler.value ->> 'consumer', handler.value ->> 'event_type', handler.value ->> 'oldest',
    handler.value ->> 'newest'
FROM inbox_group AS service
CROSS JOIN json_each(?1) AS handler
WHERE service.consumer_group = ?3
ON CONFLICT (consumer, event_type, oldest_version, newest_version)
    DO UPDATE SET seen_at = CAST(unixepoch('subsec') * 1000 AS INTEGER), ended_at = NULL

-- on mysql
-- ?1 handlers of a program as [{"consumer", "event_type", "oldest", "newest"}, ...], ?2 whether the list changes,
-- because one of them is new or may be ended, ?3 consumer group. Also registers a missing group. Has no
-- effect if there is another one.
INSERT INTO inbox_group (only_row, consumer_group) VALUES (1, ?3)
ON DUPLICATE KEY UPDATE consumer_list = consumer_list + (?2 AND consumer_group = ?3);
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version)
SELECT given.consumer, given.event_type, given.oldest, given.newest
FROM rows_of(?1) AS given
WHERE EXISTS (SELECT 1 FROM inbox_group WHERE consumer_group = ?3)
ON DUPLICATE KEY UPDATE seen_at = utc_timestamp(6), ended_at = NULL
