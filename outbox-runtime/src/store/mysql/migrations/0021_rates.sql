-- Stores the rate limits of external calls. Times are in microseconds. Only calls with `rate_limit` need this migration.

-- The token bucket of each call.
CREATE TABLE IF NOT EXISTS inbox_rate (
    name VARCHAR(200) PRIMARY KEY,
    token_at BIGINT NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- The turn of each parked message that has got no token.
CREATE TABLE IF NOT EXISTS inbox_rate_turn (
    parked_id BIGINT PRIMARY KEY,
    consumer VARCHAR(255) NOT NULL,
    attempts BIGINT NOT NULL,
    name VARCHAR(200) NOT NULL,
    spacing BIGINT NOT NULL,
    turn_at BIGINT NOT NULL,
    KEY (name, spacing, turn_at)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (21, 'rates', 1)
ON DUPLICATE KEY UPDATE name = name;
