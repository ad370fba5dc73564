-- Lets a service read the state of its jobs and cancel them, and an operator stop a running one. Nothing else needs it.

-- The cancelled jobs. Each also has its key in `inbox_message`, which is what keeps it from running.
--   has_begun   whether its call may have had effects. NULL only within the transaction that cancels it
--   keep_until  until when retention keeps its key
CREATE TABLE IF NOT EXISTS inbox_cancellation (
    consumer     TEXT    NOT NULL,
    message_id   BLOB    NOT NULL,
    has_begun    INTEGER,
    cancelled_at INTEGER NOT NULL,
    keep_until   INTEGER NOT NULL,
    PRIMARY KEY (message_id, consumer)
) STRICT, WITHOUT ROWID;

CREATE INDEX IF NOT EXISTS inbox_cancellation_until ON inbox_cancellation (keep_until);

-- What the handlers of each instance allow. An instance of an earlier release has no rows.
--   may_repeat  its call has `on_unknown = repeat`
--   can_cancel  its key is the message id, and it has no `sequence`
CREATE TABLE IF NOT EXISTS inbox_handler (
    instance   BLOB    NOT NULL,
    place      INTEGER NOT NULL,
    consumer   TEXT    NOT NULL,
    event_type TEXT    NOT NULL,
    call_name  TEXT,
    may_repeat INTEGER NOT NULL,
    can_cancel INTEGER NOT NULL,
    stored_at  INTEGER NOT NULL,
    PRIMARY KEY (instance, place)
) STRICT, WITHOUT ROWID;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (24, 'cancellations', 1);
