-- Payment's own table. The collation keeps ids apart that differ in case or accents.
CREATE TABLE IF NOT EXISTS payment_accounts (
    customer_id  VARCHAR(60) NOT NULL PRIMARY KEY,
    spent_cents  BIGINT      NOT NULL CHECK (spent_cents >= 0),
    version      BIGINT      NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;
