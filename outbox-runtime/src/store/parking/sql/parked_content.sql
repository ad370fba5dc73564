-- $1 id. Returns the columns that parked_list.sql leaves out.

-- on postgres, mysql
SELECT
    parked.causation_id, parked.traceparent, parked.tracestate, parked.headers, parked.business_key,
    parked.idempotency_key, parked.payload
FROM outbox_parked_message AS parked
WHERE parked.id = $1

-- on sqlite
SELECT
    CAST(parked.causation_id AS TEXT), CAST(parked.traceparent AS TEXT), CAST(parked.tracestate AS TEXT),
    CAST(parked.headers AS TEXT), CAST(parked.business_key AS TEXT), parked.idempotency_key,
    CAST(parked.payload AS TEXT)
FROM outbox_parked_message AS parked
WHERE parked.id = ?1
