-- Lets operators see running jobs and failure events. Only handlers with `final_failure` need this migration. It adds no
-- column and no foreign key, because their locks would wait for a handler that runs for minutes.

-- The handlers and external calls that have been running for some seconds. A row counts while its instance has a lease.
--   is_on_time   it is the message's first attempt, and runs within a timeout that the user has set
--   occurred_at  the time of its event, if the message is not parked and so holds back its reader
CREATE TABLE inbox_running (
    instance    BLOB    NOT NULL,
    consumer    TEXT    NOT NULL,
    message_id  BLOB    NOT NULL,
    event_type  TEXT    NOT NULL,
    call_name   TEXT,
    is_on_time  INTEGER NOT NULL,
    occurred_at INTEGER,
    started_at  INTEGER NOT NULL,
    PRIMARY KEY (instance, consumer, message_id)
) STRICT, WITHOUT ROWID;

-- What is known about a parked message that has failed for good.
--   event_type  the failure event that was raised
--   is_final    the message was finished with that event
--   may_repeat  the result of its external call is unknown, and needs no settlement
CREATE TABLE inbox_failure (
    parked_id  INTEGER PRIMARY KEY,
    event_type TEXT,
    is_final   INTEGER NOT NULL,
    may_repeat INTEGER NOT NULL
) STRICT;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (22, 'jobs', 1);
