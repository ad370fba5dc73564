-- Lets handlers check the order of their messages with `sequence`. Other programs work without this migration.

CREATE TABLE IF NOT EXISTS inbox_sequence (
    consumer VARCHAR(255) NOT NULL,
    stream VARCHAR(500) NOT NULL,
    number BIGINT,
    aggregate TEXT,
    occurred_at DATETIME(6),
    highest_early BIGINT,
    changed_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    PRIMARY KEY (consumer, stream)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (14, 'sequences', 1)
ON DUPLICATE KEY UPDATE name = name;
