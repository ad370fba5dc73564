SELECT pg_notify('outbox_' || 'outbox_message'::regclass::oid, 'events');
-- ANCHOR: schema
SELECT pg_notify('outbox_' || 'messaging.outbox_message'::regclass::oid, 'events');
-- ANCHOR_END: schema
SELECT pg_notify('outbox_' || '"messaging"."house_outbox_message"'::regclass::oid, 'events');
