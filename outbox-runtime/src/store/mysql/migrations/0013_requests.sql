-- Lets `begin_once` answer a repeated request. Other programs work without this migration.

CREATE TABLE IF NOT EXISTS outbox_request (
    id BINARY(16) PRIMARY KEY,
    fingerprint BINARY(16) NOT NULL,
    operation VARCHAR(255) NOT NULL,
    answer LONGTEXT NOT NULL DEFAULT (''),
    claimed_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    INDEX outbox_request_claimed_at (claimed_at)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (13, 'requests', 1)
ON DUPLICATE KEY UPDATE name = name;
