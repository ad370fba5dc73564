-- Returns the parked events that are due. $1 shards as bits, $2 maximum number of lanes, $3 maximum number of events
-- behind the first one of a lane that has not failed, $4 maximum number of events, $5 maximum size of payloads and
-- headers in bytes. The first event may be larger. An event above $6 bytes has its size instead of payload and headers.
-- A lane without events returns one row, so that it can be deleted.
WITH lane AS MATERIALIZED (
    SELECT lane.*
    FROM outbox_parked_lane AS lane
    WHERE lane.consumer = '@relay'
        AND lane.waits_for = 'retry'
        AND lane.next_attempt_at <= statement_timestamp()
        AND ($1::bigint >> lane.shard::integer) & 1 = 1
        AND (SELECT outbox_require_primary())
    ORDER BY lane.next_attempt_at
    LIMIT $2
),
measured AS (
    SELECT
        event.*,
        lane.shard,
        lane.lane AS of_lane,
        lane.attempts,
        lane.failing_since,
        lane.next_attempt_at,
        coalesce(
            CASE
                WHEN pg_column_compression(event.payload) IS NULL THEN pg_column_size(event.payload)
                ELSE octet_length(event.payload)
            END + coalesce(octet_length(event.headers), 0),
            0
        ) AS size
    FROM lane
    LEFT JOIN LATERAL (
        SELECT parked.*
        FROM outbox_parked_message AS parked
        WHERE parked.consumer = '@relay' AND parked.lane = lane.lane
        ORDER BY parked.id
        LIMIT CASE WHEN lane.attempts = 0 THEN $3::bigint + 1 ELSE 1 END
    ) AS event ON true
    ORDER BY lane.next_attempt_at, lane.lane, event.id
    LIMIT $4
),
counted AS (
    SELECT
        measured.*,
        CASE WHEN measured.size <= $6::bigint THEN measured.size ELSE 0 END AS bytes,
        sum(CASE WHEN measured.size <= $6::bigint THEN measured.size ELSE 0 END) OVER (
            ORDER BY measured.next_attempt_at, measured.of_lane, measured.id ROWS UNBOUNDED PRECEDING
        ) AS up_to_here
    FROM measured
)
SELECT
    due.log_id,
    due.shard,
    due.of_lane,
    due.id,
    due.attempts,
    greatest(extract(epoch FROM statement_timestamp() - due.failing_since) * 1000, 0)::bigint,
    due.message_id,
    due.event_type,
    due.schema_version::integer,
    due.aggregate_type,
    due.aggregate_id,
    due.sequence,
    due.correlation_id,
    due.causation_id,
    due.producer,
    CASE
        WHEN due.occurred_at BETWEEN timestamptz '0001-01-01 00:00:00+00' AND timestamptz '9999-12-31 00:00:00+00'
        THEN due.occurred_at
    END,
    due.traceparent,
    due.tracestate,
    CASE WHEN due.size <= $6 THEN due.headers END,
    CASE WHEN due.size <= $6 THEN due.payload END,
    CASE WHEN due.size > $6 THEN due.size::bigint END
FROM counted AS due
WHERE due.up_to_here <= $5 OR due.up_to_here = due.bytes
ORDER BY due.next_attempt_at, due.of_lane, due.id
