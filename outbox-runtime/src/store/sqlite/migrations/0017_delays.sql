-- Lets operators see how long messages wait for their consumers. Programs work without this migration.

-- A row for each minute in which an instance has seen a consumer's messages wait. Rows are deleted after a day.
--   minute      minutes since 1970
--   at_broker   the delay at the broker and in the instance at `sampled_at`, in milliseconds
--   longest     the longest delay of the minute, also of parked messages
CREATE TABLE inbox_delay (
    minute     INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    instance   BLOB    NOT NULL,
    sampled_at INTEGER NOT NULL,
    at_broker  INTEGER NOT NULL,
    longest    INTEGER NOT NULL,
    PRIMARY KEY (minute, consumer, instance)
) STRICT, WITHOUT ROWID;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (17, 'delays', 1);
