CREATE TABLE parcels (id TEXT PRIMARY KEY, status TEXT NOT NULL);

CREATE TRIGGER parcel_moved AFTER UPDATE ON parcels WHEN NEW.status <> OLD.status
BEGIN
    INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, correlation_id, producer, payload)
    VALUES ('ParcelMoved', 'Parcel', NEW.id, NEW.id, 'shipping', json_object('status', NEW.status));
END;
