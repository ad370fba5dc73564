-- $1 consumer, $2 event type, $3 kind of the row with the decision. Returns until when retention may have removed keys
-- of the handler, in Unix milliseconds, and the decision. A handler that was added to the list later has lost no key.

-- on postgres, sqlite, mysql
SELECT
    (
        SELECT floor(extract(epoch FROM greatest(known.removed_until, 'epoch')) * 1000)::bigint -- only postgres
        SELECT known.removed_until -- only sqlite, mysql
        FROM inbox_retention AS known
        WHERE EXISTS (
            SELECT 1 FROM inbox_consumer AS own
            WHERE own.consumer = $1 AND own.event_type = $2 AND own.registered_at <= known.removed_until
        )
        -- After an upgrade from version 0.1.0, the keys are older than the list.
        OR NOT EXISTS (SELECT 1 FROM inbox_consumer AS other WHERE other.registered_at <= known.removed_until)
    ),
    (SELECT last_seen FROM outbox_incident WHERE kind = $3)
