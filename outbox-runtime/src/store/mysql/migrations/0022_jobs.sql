-- Lets operators see running jobs and failure events. Only handlers with `final_failure` need this migration. It adds no
-- column and no foreign key, because their locks would wait for a handler that runs for minutes.

-- The handlers and external calls that have been running for some seconds. A row counts while its instance has a lease.
--   is_on_time   it is the message's first attempt, and runs within a timeout that the user has set
--   occurred_at  the time of its event, if the message is not parked and so holds back its reader
CREATE TABLE IF NOT EXISTS inbox_running (
    instance BINARY(16) NOT NULL,
    consumer VARCHAR(255) NOT NULL,
    message_id BINARY(16) NOT NULL,
    event_type TEXT NOT NULL,
    call_name TEXT,
    is_on_time BOOLEAN NOT NULL,
    occurred_at DATETIME(6),
    started_at DATETIME(6) NOT NULL,
    PRIMARY KEY (instance, consumer, message_id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- What is known about a parked message that has failed for good.
--   event_type  the failure event that was raised
--   is_final    the message was finished with that event
--   may_repeat  the result of its external call is unknown, and needs no settlement
CREATE TABLE IF NOT EXISTS inbox_failure (
    parked_id BIGINT PRIMARY KEY,
    event_type TEXT,
    is_final BOOLEAN NOT NULL,
    may_repeat BOOLEAN NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (22, 'jobs', 1)
ON DUPLICATE KEY UPDATE name = name;
