-- $1 header, $2 default tenant.

-- on postgres, sqlite
INSERT INTO outbox_tenancy (only_row, header, default_tenant) VALUES (true, $1, $2)
ON CONFLICT (only_row) DO UPDATE SET header = $1, default_tenant = $2

-- on mysql
INSERT INTO outbox_tenancy (only_row, header, default_tenant) VALUES (true, ?1, ?2)
ON DUPLICATE KEY UPDATE header = ?1, default_tenant = ?2
