-- Creates the role of the test kit, if the connection's role is a superuser. It can use all tables, but only under their
-- policies. Returns whether it is a superuser.
DO $role$
BEGIN
    IF current_setting('is_superuser')::boolean THEN
        CREATE ROLE outbox_test_tenant IN ROLE pg_read_all_data, pg_write_all_data;
    END IF;
-- Roles belong to the server, so another test can have created it.
EXCEPTION WHEN duplicate_object OR unique_violation THEN
END
$role$;
SELECT current_setting('is_superuser')::boolean
