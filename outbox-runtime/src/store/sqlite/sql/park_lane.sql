-- ?1 consumer, ?2 lane, ?3 cause, ?4 milliseconds until the retry, ?5 what the lane waits for, ?6 event type and ?7
-- version of the message, ?8 the release that could not decode it. A message without a cause has not failed.
-- ?9 queue key, ?10 rank.
INSERT INTO outbox_parked_lane (
    consumer, lane, waits_for, next_attempt_at, attempts, failing_since, event_type, schema_version,
    failed_release, queue_key, queue_rank
)
VALUES (
    ?1,
    ?2,
    ?5,
    CASE WHEN ?5 = 'retry' THEN CAST(unixepoch('subsec') * 1000 AS INTEGER) + coalesce(?4, 0) END,
    ?3 IS NOT NULL,
    CASE WHEN ?3 IS NOT NULL THEN CAST(unixepoch('subsec') * 1000 AS INTEGER) END,
    ?6,
    ?7,
    ?8,
    ?9,
    ?10
)
ON CONFLICT DO NOTHING
