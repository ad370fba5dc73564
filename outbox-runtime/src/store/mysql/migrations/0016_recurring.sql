-- Stores the schedules of recurring events. Programs without them work without this migration.

CREATE TABLE IF NOT EXISTS outbox_recurring (
    name VARCHAR(700) PRIMARY KEY,
    id BIGINT NOT NULL AUTO_INCREMENT,
    expression TEXT NOT NULL,
    time_zone VARCHAR(255) NOT NULL,
    raises_missed BOOLEAN NOT NULL,
    event_type VARCHAR(255) NOT NULL,
    schema_version INT NOT NULL,
    payload LONGTEXT NOT NULL,
    headers LONGTEXT,
    producer TEXT NOT NULL,
    next_at DATETIME(6) NOT NULL,
    last_at DATETIME(6),
    fingerprint VARCHAR(255),
    declared_until DATETIME(6),
    problem TEXT,
    CHECK (schema_version > 0 AND (headers IS NULL OR json_valid(headers))),
    CHECK ((declared_until IS NULL) = (fingerprint IS NULL)),
    KEY (id),
    INDEX outbox_recurring_due (next_at),
    INDEX outbox_recurring_invalid (problem(1))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (16, 'recurring', 1)
ON DUPLICATE KEY UPDATE name = name;
