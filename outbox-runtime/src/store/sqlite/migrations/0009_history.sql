-- Lets the runtime notice that the database has lost commits, or that ids of the outbox are used again.

-- For `outbox reconcile`.
CREATE INDEX outbox_message_occurred ON outbox_message (occurred_at);

-- What a relay saw when it stored the position. It shows whether ids up to the position were given to new events.
--   anchor_position    the position then. If `position` differs, another program has set it, and the anchor is outdated
--   anchor_id          the highest row that the relay had read, with `anchor_message_id`; 0 if there was none
--   lowest_id          no row had a lower id
--   anchored_at        when the position was stored
ALTER TABLE outbox_shard ADD anchor_position INTEGER;
ALTER TABLE outbox_shard ADD anchor_id INTEGER NOT NULL DEFAULT 0;
ALTER TABLE outbox_shard ADD anchor_message_id BLOB;
ALTER TABLE outbox_shard ADD lowest_id INTEGER NOT NULL DEFAULT 0;
ALTER TABLE outbox_shard ADD anchored_at INTEGER;
-- Counts the transactions that have changed the shard's parked events, so that its owner notices a lost one.
ALTER TABLE outbox_shard ADD parkings INTEGER NOT NULL DEFAULT 0;

UPDATE outbox_shard
SET anchor_position = position,
    anchor_id = coalesce((SELECT max(id) FROM outbox_message WHERE id <= position), 0),
    anchor_message_id = (
        SELECT CAST(message_id AS BLOB) FROM outbox_message WHERE id <= position ORDER BY id DESC LIMIT 1
    ),
    lowest_id = coalesce((SELECT min(id) FROM outbox_message WHERE id <= position), position + 1),
    anchored_at = CAST(round((julianday('now') - 2440587.5) * 86400000) AS INTEGER);

-- Incidents that need an operator, one row for each kind. An incident is open while `detected_at` is set. `position` is
-- the lowest position at that time. `last_seen` identifies the replication slot or the database when it was last checked.
CREATE TABLE outbox_incident (
    kind        TEXT    PRIMARY KEY,
    detected_at INTEGER,
    detail      TEXT    NOT NULL DEFAULT '',
    position    INTEGER NOT NULL DEFAULT 0,
    last_seen   TEXT    NOT NULL DEFAULT ''
) WITHOUT ROWID;

-- A note can have any action. SQLite can't drop a constraint, so the table is created again. The note without a run
-- keeps the next id.
INSERT INTO outbox_operator_note (run, action, consumer, message_id, event_type, operator, reason, noted_at)
VALUES (x'', 'purge', '', x'', '', '', 'placeholder', 0);
CREATE TEMP TABLE old_notes AS SELECT * FROM outbox_operator_note;
DROP TABLE outbox_operator_note;

CREATE TABLE outbox_operator_note (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    run        BLOB    NOT NULL,
    action     TEXT    NOT NULL,
    parked_id  INTEGER CHECK ((parked_id IS NOT NULL) = (action IN ('requeue', 'discard'))),
    -- For a saga, `message_id` is the message that started it, and `event_type` is empty.
    saga_id    TEXT,
    consumer   TEXT    NOT NULL,
    message_id BLOB    NOT NULL,
    event_type TEXT    NOT NULL,
    operator   TEXT    NOT NULL,
    reason     TEXT    NOT NULL,
    noted_at   INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER))
);

CREATE INDEX outbox_operator_note_message ON outbox_operator_note (message_id);

CREATE INDEX outbox_operator_note_run ON outbox_operator_note (run);

INSERT INTO outbox_operator_note SELECT * FROM old_notes;
DELETE FROM outbox_operator_note WHERE run = x'';
DROP TABLE temp.old_notes;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (9, 'history', 1);
