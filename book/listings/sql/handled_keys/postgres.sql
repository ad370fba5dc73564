-- ANCHOR: keys
INSERT INTO messaging.inbox_message (consumer, idempotency_key, message_id, event_type)
SELECT 'billing.issue-invoice', order_id || ':invoice:v1',
    gen_random_uuid(), 'OrderPaid'
FROM invoices;
-- ANCHOR_END: keys
