-- ANCHOR: default
SELECT pg_notify('outbox_' || 'outbox_message'::regclass::oid, 'events');
-- ANCHOR_END: default
SELECT pg_notify('outbox_' || '"messaging"."house_outbox_message"'::regclass::oid, 'events');
