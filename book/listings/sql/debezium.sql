CREATE PUBLICATION outbox FOR TABLE messaging.outbox_message WITH (publish = 'insert');
