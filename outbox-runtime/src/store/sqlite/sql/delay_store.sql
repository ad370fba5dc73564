-- ?1 instance, ?2 [{"consumer", "at_broker", "longest"}, ...], in milliseconds.
INSERT INTO inbox_delay AS own (minute, consumer, instance, sampled_at, at_broker, longest)
SELECT
    unixepoch() / 60, value ->> 'consumer', ?1, CAST(unixepoch('subsec') * 1000 AS INTEGER),
    value ->> 'at_broker', value ->> 'longest'
FROM json_each(?2)
WHERE true
ON CONFLICT (minute, consumer, instance) DO UPDATE
SET sampled_at = excluded.sampled_at, at_broker = excluded.at_broker, longest = max(own.longest, excluded.longest)
