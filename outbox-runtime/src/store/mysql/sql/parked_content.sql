-- ?1 id. Returns the columns that parked_list.sql leaves out.
SELECT
    parked.causation_id, parked.traceparent, parked.tracestate,
    parked.headers, parked.business_key, parked.idempotency_key,
    parked.payload
FROM outbox_parked_message AS parked
WHERE parked.id = ?1
