-- Events with payloads of 300 bytes. No relay runs yet, so the writer's slot needs no lock.
INSERT INTO outbox_message (
    writer_slot, shard, event_type, aggregate_type, aggregate_id, sequence, payload, correlation_id, producer
)
SELECT
    0, n % aggregates % 64, 'bench.deposited', 'Account', n % aggregates, n DIV aggregates + 1,
    concat('{"note":"', repeat('x', 289), '"}'), lpad(n, 36, '0'), 'bench'
FROM (
    SELECT a.slot * 65536 + b.slot * 256 + c.slot AS n, CAST(? AS SIGNED) AS aggregates
    FROM outbox_slot a, outbox_slot b, outbox_slot c
    WHERE a.slot * 65536 < ?
) AS numbers
WHERE n < ?
ORDER BY n
