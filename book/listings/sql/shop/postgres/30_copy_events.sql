-- ANCHOR: copy
CREATE FUNCTION copy_order_event() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    new_version bigint;
BEGIN
    -- Also locks the order, which keeps its events in order.
    UPDATE orders SET version = version + 1 WHERE id = NEW.order_id
    RETURNING version INTO new_version;
    INSERT INTO messaging.outbox_message
        (event_type, aggregate_type, aggregate_id, sequence, producer, payload)
    VALUES (NEW.event_type, 'Order', NEW.order_id::text, new_version,
        'shop', NEW.payload::json);
    RETURN NULL;
END
$$;

CREATE TRIGGER order_event_copy AFTER INSERT ON order_event
    FOR EACH ROW EXECUTE FUNCTION copy_order_event();
-- ANCHOR_END: copy
