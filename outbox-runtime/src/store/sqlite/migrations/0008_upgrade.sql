-- Changes no table. Tables of format 1 need other SQL as migration 8, because SQLite has no conditional statements.
-- The name of the constraint is its error message.
CREATE TEMP TABLE upgrade_check (
    is_format_1 INTEGER
        CONSTRAINT "the outbox tables have format 1. Replace this file by the output of `outbox migrate --plan`"
        CHECK (NOT is_format_1)
);
INSERT INTO upgrade_check SELECT max(version) = 7 FROM outbox_migration;
DROP TABLE temp.upgrade_check;

INSERT OR IGNORE INTO outbox_migration (version, name, compatible_from) VALUES (8, 'upgrade', 1);
