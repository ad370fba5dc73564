-- on postgres, sqlite, mysql
SELECT header, default_tenant FROM outbox_tenancy
