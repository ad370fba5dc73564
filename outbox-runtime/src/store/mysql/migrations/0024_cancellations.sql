-- Lets a service read the state of its jobs and cancel them, and an operator stop a running one. Nothing else needs it.

-- The cancelled jobs. Each also has its key in `inbox_message`, which is what keeps it from running.
--   has_begun   whether its call may have had effects. NULL only within the transaction that cancels it
--   keep_until  until when retention keeps its key
CREATE TABLE IF NOT EXISTS inbox_cancellation (
    consumer VARCHAR(255) NOT NULL,
    message_id BINARY(16) NOT NULL,
    has_begun BOOLEAN,
    cancelled_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    keep_until DATETIME(6) NOT NULL,
    PRIMARY KEY (message_id, consumer),
    INDEX inbox_cancellation_until (keep_until)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- What the handlers of each instance allow. An instance of an earlier release has no rows.
--   may_repeat  its call has `on_unknown = repeat`
--   can_cancel  its key is the message id, and it has no `sequence`
CREATE TABLE IF NOT EXISTS inbox_handler (
    instance BINARY(16) NOT NULL,
    place BIGINT NOT NULL,
    consumer VARCHAR(255) NOT NULL,
    event_type TEXT NOT NULL,
    call_name TEXT,
    may_repeat BOOLEAN NOT NULL,
    can_cancel BOOLEAN NOT NULL,
    stored_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    PRIMARY KEY (instance, place)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (24, 'cancellations', 1)
ON DUPLICATE KEY UPDATE name = name;
