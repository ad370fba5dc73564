-- Stores the header that names the tenant, for operators. It has at most one row. Programs work without this migration.

CREATE TABLE IF NOT EXISTS outbox_tenancy (
    only_row BOOLEAN PRIMARY KEY,
    header VARCHAR(255) NOT NULL,
    default_tenant VARCHAR(255)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (19, 'tenancy', 1)
ON DUPLICATE KEY UPDATE name = name;
