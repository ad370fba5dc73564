CREATE TABLE bench_inbox (key bigint PRIMARY KEY);
CREATE TABLE bench_accounts (
    id bigint PRIMARY KEY, balance_cents bigint NOT NULL, owner text NOT NULL, version bigint NOT NULL DEFAULT 0
);

-- The columns and indexes of the framework's inbox.
CREATE TABLE bench_keys (
    consumer     text COLLATE "C",
    key          text COLLATE "C",
    message_id   uuid NOT NULL,
    event_type   text NOT NULL,
    processed_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (consumer, key)
);
CREATE INDEX ON bench_keys (processed_at);
CREATE INDEX ON bench_keys (message_id);

-- The smallest outbox. Nothing reads it.
CREATE TABLE bench_events (id bigserial PRIMARY KEY, account bigint NOT NULL, sequence bigint NOT NULL, payload json NOT NULL);
