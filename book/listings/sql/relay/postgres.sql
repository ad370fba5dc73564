-- ANCHOR: trigger
CREATE TABLE parcels (id text PRIMARY KEY, status text NOT NULL);

CREATE FUNCTION parcel_moved() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    -- The UPDATE has locked the parcel, which keeps its events in order.
    INSERT INTO messaging.outbox_message
        (event_type, aggregate_type, aggregate_id, correlation_id, producer, payload)
    VALUES ('ParcelMoved', 'Parcel', NEW.id, NEW.id, 'shipping',
        json_build_object('status', NEW.status));
    RETURN NULL;
END
$$;

CREATE TRIGGER parcel_moved AFTER UPDATE ON parcels
    FOR EACH ROW WHEN (NEW.status <> OLD.status) EXECUTE FUNCTION parcel_moved();
-- ANCHOR_END: trigger
