-- on postgres
-- $1 instance, $2 consumers, $3 their delays at the broker, $4 their longest delays, in milliseconds.
INSERT INTO inbox_delay AS own (minute, consumer, instance, sampled_at, at_broker, longest)
SELECT floor(extract(epoch FROM statement_timestamp()) / 60), consumer, $1, statement_timestamp(), at_broker, longest
FROM unnest($2::text[], $3::bigint[], $4::bigint[]) AS given (consumer, at_broker, longest)
ON CONFLICT (minute, consumer, instance) DO UPDATE
SET sampled_at = excluded.sampled_at, at_broker = excluded.at_broker, longest = greatest(own.longest, excluded.longest)

-- on sqlite
-- ?1 instance, ?2 [{"consumer", "at_broker", "longest"}, ...], in milliseconds.
INSERT INTO inbox_delay AS own (minute, consumer, instance, sampled_at, at_broker, longest)
SELECT
    unixepoch() / 60, value ->> 'consumer', ?1, CAST(unixepoch('subsec') * 1000 AS INTEGER),
    value ->> 'at_broker', value ->> 'longest'
FROM json_each(?2)
WHERE true
ON CONFLICT (minute, consumer, instance) DO UPDATE
SET sampled_at = excluded.sampled_at, at_broker = excluded.at_broker, longest = max(own.longest, excluded.longest)

-- on mysql
-- ?1 instance, ?2 [{"consumer", "at_broker", "longest"}, ...], in milliseconds.
INSERT INTO inbox_delay (minute, consumer, instance, sampled_at, at_broker, longest)
SELECT unix_timestamp() DIV 60, given.consumer, ?1, utc_timestamp(6), given.at_broker, given.longest
FROM rows_of(?2) AS given
ON DUPLICATE KEY UPDATE sampled_at = utc_timestamp(6), at_broker = given.at_broker,
    longest = greatest(inbox_delay.longest, given.longest)
