-- ?1 event type, ?2 [business key, ...].
DELETE own FROM rows_of(?2) AS given
STRAIGHT_JOIN outbox_scheduled AS own FORCE INDEX (outbox_scheduled_business_key) ON own.event_type = ?1
    AND own.business_key = given.value
