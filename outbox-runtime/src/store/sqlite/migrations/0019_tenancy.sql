-- Stores the header that names the tenant, for operators. It has at most one row. Programs work without this migration.

CREATE TABLE outbox_tenancy (
    only_row       INTEGER PRIMARY KEY CHECK (only_row = 1),
    header         TEXT    NOT NULL,
    default_tenant TEXT
) STRICT;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (19, 'tenancy', 1);
