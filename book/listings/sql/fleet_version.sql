-- ANCHOR: trigger
CREATE FUNCTION increase_fleet_version() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE fleet SET version = version + 1 WHERE id IN (OLD.fleet_id, NEW.fleet_id);
    RETURN NULL;
END
$$;

CREATE TRIGGER fleet_version AFTER INSERT OR UPDATE OR DELETE ON fleet_driver
    FOR EACH ROW EXECUTE FUNCTION increase_fleet_version();
-- ANCHOR_END: trigger
