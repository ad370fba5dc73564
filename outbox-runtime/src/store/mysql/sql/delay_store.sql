-- ?1 instance, ?2 [{"consumer", "at_broker", "longest"}, ...], in milliseconds.
INSERT INTO inbox_delay (minute, consumer, instance, sampled_at, at_broker, longest)
SELECT unix_timestamp() DIV 60, given.consumer, ?1, utc_timestamp(6), given.at_broker, given.longest
FROM rows_of(?2) AS given
ON DUPLICATE KEY UPDATE sampled_at = utc_timestamp(6), at_broker = given.at_broker,
    longest = greatest(inbox_delay.longest, given.longest)
