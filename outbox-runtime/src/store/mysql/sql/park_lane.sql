-- ?1 consumer, ?2 lane, ?3 cause, ?4 milliseconds until the retry, ?5 what the lane waits for, ?6 event type and ?7
-- version of the message, ?8 the release that could not decode it. A message without a cause has not failed.
-- ?9 queue key, ?10 rank, ?11 id of the message, ?12 cause id.
-- @try
INSERT INTO outbox_parked_lane (
    consumer, lane, waits_for, next_attempt_at, attempts, failing_since, event_type, schema_version,
    failed_release, queue_key, queue_rank, failed_id, cause_id
)
VALUES (
    ?1,
    ?2,
    ?5,
    CASE WHEN ?5 = 'retry' THEN utc_timestamp(6) + INTERVAL coalesce(?4, 0) * 1000 MICROSECOND END,
    ?3 IS NOT NULL,
    CASE WHEN ?3 IS NOT NULL THEN utc_timestamp(6) END,
    ?6,
    ?7,
    ?8, ?9, ?10, ?11, ?12
)
