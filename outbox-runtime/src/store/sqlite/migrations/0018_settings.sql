-- Stores what a service has decided, so that no process can undo it. Programs work without this migration.

-- The retentions that apps have declared. The longest one of each subject applies.
--   subject       outbox, journal, inbox, requests or dead_letters
--   consumer      empty, unless the inbox keys of this consumer have a longer lifetime
--   age           in milliseconds. The highest possible number keeps the rows for ever
--   declared_at   when an instance last declared it. It is up to an hour too old
CREATE TABLE outbox_retention (
    subject     TEXT    NOT NULL,
    consumer    TEXT    NOT NULL,
    age         INTEGER NOT NULL,
    at_least    INTEGER NOT NULL,
    archives    INTEGER NOT NULL,
    declared_at INTEGER NOT NULL,
    PRIMARY KEY (subject, consumer, age, at_least, archives)
) STRICT, WITHOUT ROWID;

-- How the relays deliver the events, at most one row: database, in_process, adapter, debezium or custom.
CREATE TABLE outbox_broker (
    only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
    kind     TEXT    NOT NULL
) STRICT;

-- The outboxes of other services that were added to this inbox later, each with its highest id at that time.
CREATE TABLE inbox_source (
    service TEXT    PRIMARY KEY,
    last_id INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (18, 'settings', 1);
