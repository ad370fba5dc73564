-- Lets handlers check the order of their messages with `sequence`. Other programs work without this migration.

-- `number` is the last number of the stream; NULL until its first one arrives. `aggregate` and `occurred_at` are those
-- of that message; NULL after an operator has set the number. `aggregate` is empty for a number from the payload.
-- `highest_early` is the highest number that was parked because it came early; NULL when the stream has passed it.
CREATE TABLE inbox_sequence (
    consumer      TEXT    NOT NULL,
    stream        TEXT    NOT NULL,
    number        INTEGER,
    aggregate     TEXT,
    occurred_at   INTEGER,
    highest_early INTEGER,
    changed_at    INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
    PRIMARY KEY (consumer, stream)
) WITHOUT ROWID;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (14, 'sequences', 1);
