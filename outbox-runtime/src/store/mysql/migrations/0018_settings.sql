-- Stores what a service has decided, so that no process can undo it. Programs work without this migration.

CREATE TABLE IF NOT EXISTS outbox_retention (
    subject VARCHAR(32) NOT NULL,
    consumer VARCHAR(255) NOT NULL,
    age BIGINT NOT NULL,
    at_least BIGINT NOT NULL,
    archives BOOLEAN NOT NULL,
    declared_at DATETIME(6) NOT NULL,
    PRIMARY KEY (subject, consumer, age, at_least, archives)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_broker (
    only_row BOOLEAN PRIMARY KEY,
    kind VARCHAR(32) NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_source (
    service VARCHAR(700) PRIMARY KEY,
    last_id BIGINT NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (18, 'settings', 1)
ON DUPLICATE KEY UPDATE name = name;
