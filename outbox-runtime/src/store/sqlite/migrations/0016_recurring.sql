-- Stores the schedules of recurring events. Programs without them work without this migration.

-- A tick is raised in the transaction that advances `next_at`.
--   name            the declared name, or the event type, a slash and the business key
--   raises_missed   whether each missed tick is raised, or only the newest
--   last_at         the planned time of the last tick. No tick up to it is raised again
--   fingerprint     identifies the definition of a declared schedule. Only instances that have it raise its ticks
--   declared_until  the end of their lease. Another definition can replace it then
--   problem         why the schedule can't be evaluated
CREATE TABLE outbox_recurring (
    name           TEXT    NOT NULL PRIMARY KEY,
    expression     TEXT    NOT NULL,
    time_zone      TEXT    NOT NULL,
    raises_missed  INTEGER NOT NULL,
    event_type     TEXT    NOT NULL,
    schema_version INTEGER NOT NULL CHECK (schema_version > 0),
    payload        TEXT    NOT NULL CHECK (json_valid(payload)),
    headers        TEXT    CHECK (headers IS NULL OR json_valid(headers)),
    producer       TEXT    NOT NULL,
    next_at        INTEGER NOT NULL CHECK (next_at BETWEEN 0 AND 253370764800000),
    last_at        INTEGER CHECK (last_at BETWEEN 0 AND 253370764800000),
    fingerprint    TEXT,
    declared_until INTEGER CHECK ((declared_until IS NULL) = (fingerprint IS NULL)),
    problem        TEXT
);

CREATE INDEX outbox_recurring_due ON outbox_recurring (next_at) WHERE problem IS NULL;

CREATE INDEX outbox_recurring_invalid ON outbox_recurring (name) WHERE problem IS NOT NULL;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (16, 'recurring', 1);
