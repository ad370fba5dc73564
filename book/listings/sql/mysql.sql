-- ANCHOR: grants
GRANT SELECT, INSERT, UPDATE, DELETE, CREATE TEMPORARY TABLES
    ON shop.* TO shop_service;
GRANT /*!80000 REPLICATION CLIENT */ /*M! REPLICA MONITOR */ ON *.* TO shop_service;
GRANT SELECT, INSERT, UPDATE, CREATE, ALTER, REFERENCES, CREATE VIEW, DROP
    ON shop.* TO shop_migrations;
-- ANCHOR_END: grants

-- ANCHOR: version
CREATE TRIGGER account_version BEFORE UPDATE ON account FOR EACH ROW
SET NEW.version = if(NEW.version = OLD.version, OLD.version + 1, NEW.version);
-- ANCHOR_END: version

-- ANCHOR: writer
INSERT INTO outbox_message (writer_slot, event_type, payload)
VALUES ((
    SELECT slot FROM outbox_slot
    WHERE slot = timestampdiff(MICROSECOND, '2000-01-01', utc_timestamp(6))
        DIV 100000 % 256
    LOCK IN SHARE MODE
), 'OrderPaid', '{"order_id": 7}');
-- ANCHOR_END: writer
