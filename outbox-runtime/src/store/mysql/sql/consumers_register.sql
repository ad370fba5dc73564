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
