-- $1 name, $2 consumers of the app that declares it as a JSON array, or NULL to keep them, $3 when an app has started
-- without it, or NULL.

-- on postgres, sqlite, mysql
UPDATE outbox_recurring SET declared_with = coalesce($2, declared_with), omitted_at = $3 WHERE name = $1
