-- Ordering's own table. The collation keeps ids apart that differ in case or accents.
CREATE TABLE IF NOT EXISTS ordering_orders (
    id          VARCHAR(60) NOT NULL PRIMARY KEY,
    customer_id VARCHAR(60) NOT NULL,
    sku         VARCHAR(60) NOT NULL,
    quantity    BIGINT      NOT NULL CHECK (quantity > 0),
    total_cents BIGINT      NOT NULL CHECK (total_cents > 0),
    status      VARCHAR(60) NOT NULL CHECK (status IN ('placed', 'confirmed', 'cancelled')),
    version     BIGINT      NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;
