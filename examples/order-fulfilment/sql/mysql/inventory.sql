-- Inventory's own table. The collation keeps ids apart that differ in case or accents.
CREATE TABLE IF NOT EXISTS inventory_stock (
    sku      VARCHAR(60) NOT NULL PRIMARY KEY,
    opening  BIGINT      NOT NULL,
    on_hand  BIGINT      NOT NULL,
    reserved JSON        NOT NULL,
    version  BIGINT      NOT NULL,
    CHECK (on_hand BETWEEN 0 AND opening)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;
