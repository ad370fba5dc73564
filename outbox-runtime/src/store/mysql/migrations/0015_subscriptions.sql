-- Lets consumers read the outbox with `DatabaseBroker`. Other programs work without this migration.

CREATE TABLE IF NOT EXISTS outbox_start (
    only_row BOOLEAN PRIMARY KEY DEFAULT true,
    position BIGINT NOT NULL,
    first_id BIGINT
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_subscription (
    consumer_group VARCHAR(255) NOT NULL,
    consumer VARCHAR(255) NOT NULL,
    `partition` SMALLINT NOT NULL,
    state VARCHAR(32) NOT NULL DEFAULT 'reading',
    position BIGINT NOT NULL,
    epoch BIGINT NOT NULL DEFAULT 0,
    inbox BIGINT,
    active_until DATETIME(6),
    anchor_id BIGINT,
    anchor_message_id BINARY(16),
    PRIMARY KEY (consumer_group, consumer, `partition`)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (15, 'subscriptions', 1)
ON DUPLICATE KEY UPDATE name = name;
