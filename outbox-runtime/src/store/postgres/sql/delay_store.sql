-- $1 instance, $2 consumers, $3 their delays at the broker, $4 their longest delays, in milliseconds.
INSERT INTO inbox_delay AS own (minute, consumer, instance, sampled_at, at_broker, longest)
SELECT floor(extract(epoch FROM statement_timestamp()) / 60), consumer, $1, statement_timestamp(), at_broker, longest
FROM unnest($2::text[], $3::bigint[], $4::bigint[]) AS given (consumer, at_broker, longest)
ON CONFLICT (minute, consumer, instance) DO UPDATE
SET sampled_at = excluded.sampled_at, at_broker = excluded.at_broker, longest = greatest(own.longest, excluded.longest)
