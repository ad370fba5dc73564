-- Lets operators see how long messages wait for their consumers. Programs work without this migration.

CREATE TABLE IF NOT EXISTS inbox_delay (
    minute BIGINT NOT NULL,
    consumer VARCHAR(255) NOT NULL,
    instance BINARY(16) NOT NULL,
    sampled_at DATETIME(6) NOT NULL,
    at_broker BIGINT NOT NULL,
    longest BIGINT NOT NULL,
    PRIMARY KEY (minute, consumer, instance)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (17, 'delays', 1)
ON DUPLICATE KEY UPDATE name = name;
