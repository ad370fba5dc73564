-- ANCHOR: publication
CREATE PUBLICATION outbox_wake FOR TABLE messaging.outbox_message (id)
    WITH (publish = 'insert');
-- ANCHOR_END: publication
