-- Returns the lanes that a program can continue next, as `DueLane`, in the order in which they are due. $1 consumers, $2
-- maximum number of lanes of each. $3 consumers that also get their newest untried lanes. $4 consumers, $5 event types
-- and $6 versions of the messages that the program can read, $7 its own release. $8 consumers and $9 event types of
-- handlers that no program has any more. $10 number of untried lanes whose events are compared to find the newest.
SELECT
    next.consumer,
    next.lane,
    coalesce(ceil(greatest(extract(epoch FROM next.next_attempt_at - statement_timestamp()) * 1000, 0)), 0)::bigint,
    CASE WHEN next.waits_for = 'other_release' THEN next.failed_release END,
    next.attempts = 0,
    coalesce((SELECT made.answer IS NOT NULL FROM inbox_call AS made WHERE made.id = first.call_id), false),
    first.event_type,
    first.schema_version,
    first.occurred_at,
    first.message_id,
    next.queue_key,
    next.waits_for <> 'retry'
FROM (
    SELECT due.*
    FROM unnest($1::text[]) AS running (consumer)
    CROSS JOIN LATERAL (
        SELECT lane.*
        FROM outbox_parked_lane AS lane
        WHERE lane.consumer = running.consumer AND lane.waits_for = 'retry'
        ORDER BY lane.next_attempt_at
        LIMIT $2
    ) AS due
    UNION
    SELECT newest.*
    FROM unnest($3::text[]) AS failing (consumer)
    CROSS JOIN LATERAL (
        SELECT untried.*
        FROM (
            SELECT lane.*
            FROM outbox_parked_lane AS lane
            WHERE lane.consumer = failing.consumer
                AND lane.waits_for = 'retry'
                AND lane.next_attempt_at <= statement_timestamp()
                AND lane.attempts = 0
            ORDER BY lane.next_attempt_at DESC
            LIMIT $10
        ) AS untried
        LEFT JOIN LATERAL (
            SELECT parked.occurred_at, parked.message_id
            FROM outbox_parked_message AS parked
            WHERE parked.consumer = untried.consumer AND parked.lane = untried.lane
            ORDER BY parked.id
            LIMIT 1
        ) AS event ON true
        ORDER BY event.occurred_at DESC NULLS LAST, event.message_id DESC
        LIMIT $2
    ) AS newest
    UNION
    SELECT waiting.*
    FROM unnest($4::text[], $5::text[], $6::bigint[]) AS readable (consumer, event_type, schema_version)
    -- The ranges leave out the own release. An index can't search for values that differ.
    CROSS JOIN (VALUES ('', $7::text), ($7::text || ' ', '~')) AS other (oldest, behind)
    CROSS JOIN LATERAL (
        SELECT lane.*
        FROM outbox_parked_lane AS lane
        WHERE lane.consumer = readable.consumer
            AND lane.event_type = readable.event_type
            AND lane.schema_version = readable.schema_version
            AND lane.failed_release >= other.oldest
            AND lane.failed_release < other.behind
            AND lane.waits_for IN ('program', 'other_release')
        LIMIT $2
    ) AS waiting
    WHERE readable.consumer = ANY ($1::text[])
    UNION
    SELECT waiting.*
    FROM unnest($8::text[], $9::text[]) AS ended (consumer, event_type)
    CROSS JOIN LATERAL (
        SELECT lane.*
        FROM outbox_parked_lane AS lane
        WHERE lane.consumer = ended.consumer
            AND lane.event_type = ended.event_type
            AND lane.failed_release = ''
            AND lane.waits_for = 'program'
        LIMIT $2
    ) AS waiting
    WHERE ended.consumer = ANY ($1::text[])
) AS next
LEFT JOIN LATERAL (
    SELECT parked.event_type, parked.schema_version, parked.call_id, parked.occurred_at, parked.message_id
    FROM outbox_parked_message AS parked
    WHERE parked.consumer = next.consumer AND parked.lane = next.lane
    ORDER BY parked.id
    LIMIT 1
) AS first ON true
ORDER BY next.next_attempt_at NULLS FIRST
