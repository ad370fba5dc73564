-- Published events of the last day, five for each order, and dead letters of 20 causes and 3 consumers.
-- Indexes are built at the end, and foreign keys are not checked, because that is several times as fast.
BEGIN;
SET LOCAL maintenance_work_mem = '512MB';
SET LOCAL jit = off;
SET LOCAL session_replication_role = replica;

CREATE TEMP TABLE dropped ON COMMIT DROP AS
SELECT 'DROP INDEX ' || indexrelid::regclass AS removal, pg_get_indexdef(indexrelid) AS definition
FROM pg_index
WHERE NOT indisprimary AND indrelid = ANY (
    '{outbox_message,outbox_parked_message,outbox_parked_lane,outbox_parked_attempt}'::regclass[]
);
DO $$ BEGIN EXECUTE (SELECT string_agg(removal, ';') FROM dropped); END $$;

INSERT INTO outbox_message (
    id, shard, message_id, event_type, aggregate_type, aggregate_id, sequence, correlation_id, producer, occurred_at, payload
) OVERRIDING SYSTEM VALUE
SELECT
    n, o % 64,
    (lpad(to_hex(millis), 12, '0') || '70008' || lpad(to_hex(n), 15, '0'))::uuid,
    (ARRAY['OrderPlaced', 'StockReserved', 'PaymentTaken', 'OrderPacked', 'OrderShipped'])[(n - 1) % 5 + 1],
    'Order', 'order-' || o, (n - 1) % 5 + 1, 'request-' || o, 'shop', to_timestamp(millis / 1000.0::float8),
    '{"customer":"c-000017","currency":"EUR","cents":4200,"lines":[{"sku":"SKU-001","quantity":2}]}'
FROM (
    SELECT n, (n - 1) / 5 + 1 AS o, (SELECT (extract(epoch FROM now()) * 1000)::bigint - 86401000) + n * 86400000::bigint / :events AS millis
    FROM (SELECT generate_series(1::bigint, :events) AS n) AS numbers
) AS event;
SELECT setval(pg_get_serial_sequence('outbox_message', 'id'), :events);

INSERT INTO outbox_journal (instance, from_position, to_position, messages, published_at)
SELECT '00000000-0000-0000-0000-000000000001', n, least(n + 19, :events), least(20, :events - n + 1),
    now() - interval '86400.98 s' + least(n + 19, :events) * 86400.0::float8 / :events * interval '1 s'
FROM generate_series(1::bigint, :events, 20) AS n;
UPDATE outbox_shard SET position = :events;

INSERT INTO inbox_group (consumer_group) VALUES ('shop') ON CONFLICT DO NOTHING;

-- A consumer that has handled each tenth event, and has no instance.
INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, registered_at)
VALUES ('ledger', 'OrderShipped', 1, 1, now() - interval '2 days');
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, processed_at)
SELECT 'ledger', message_id::text, message_id, event_type, occurred_at FROM outbox_message WHERE id % 10 = 0;

INSERT INTO outbox_parked_message (
    id, consumer, lane, idempotency_key, parked_at, message_id, event_type, schema_version, aggregate_type, aggregate_id,
    sequence, correlation_id, producer, occurred_at, payload
) OVERRIDING SYSTEM VALUE
SELECT
    number, (ARRAY['billing', 'mail', 'shipping'])[number % 3 + 1], 'Order/' || aggregate_id || '/' || sequence,
    message_id::text, occurred_at, message_id, event_type, 1, aggregate_type, aggregate_id, sequence, correlation_id,
    producer, occurred_at, payload::text
FROM (
    SELECT (id - 1) / (:events / :dead) + 1 AS number, * FROM outbox_message
    -- One of each `events / dead`, at a changing place, so that all event types occur.
    WHERE (id - 1) % (:events / :dead) = (id - 1) / (:events / :dead) % 7 % (:events / :dead)
) AS event
WHERE number <= :dead;
SELECT setval(pg_get_serial_sequence('outbox_parked_message', 'id'), :dead);

INSERT INTO outbox_parked_lane (consumer, lane, waits_for, attempts, failing_since, failed_id, cause_id)
SELECT consumer, lane, 'operator', 1, parked_at, id, 1000 + id % 20 FROM outbox_parked_message;

INSERT INTO outbox_parked_attempt (parked_id, attempt, failed_at, cause)
SELECT id, 1, parked_at, 'the ' || (ARRAY['card', 'mail', 'stock', 'tax', 'label'])[id % 5 + 1] || ' service '
    || (ARRAY['timed out', 'refused the connection', 'answered with an error', 'is overloaded'])[id % 20 / 5 + 1]
    || ' for ' || aggregate_id
FROM outbox_parked_message;

DO $$ BEGIN EXECUTE (SELECT string_agg(definition, ';') FROM dropped); END $$;
COMMIT;
