-- ?1 event types and business keys. Returns those that are taken.
SELECT own.event_type, own.business_key
FROM rows_of(?1) AS given
STRAIGHT_JOIN outbox_scheduled AS own FORCE INDEX (outbox_scheduled_business_key) ON own.event_type = given.event_type
    AND own.business_key = given.business_key
