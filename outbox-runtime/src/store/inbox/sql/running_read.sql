-- Returns what the instances with a valid lease are running, the oldest first. The last columns are the milliseconds since
-- the event and since the start.

-- on postgres
SELECT
    run.instance, lease.process, run.consumer, run.message_id, run.event_type, run.call_name, run.is_on_time,
    (extract(epoch FROM clock_timestamp() - run.occurred_at) * 1000)::bigint,
    (extract(epoch FROM clock_timestamp() - run.started_at) * 1000)::bigint
FROM inbox_running AS run
JOIN outbox_lease AS lease ON lease.owner = run.instance AND lease.ends_at > statement_timestamp()
ORDER BY run.started_at LIMIT 1000

-- on sqlite
SELECT
    run.instance, lease.process, run.consumer, run.message_id, run.event_type, run.call_name, run.is_on_time,
    CAST(unixepoch('subsec') * 1000 AS INTEGER) - run.occurred_at,
    CAST(unixepoch('subsec') * 1000 AS INTEGER) - run.started_at
FROM inbox_running AS run
JOIN outbox_lease AS lease ON lease.owner = run.instance AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER)
ORDER BY run.started_at LIMIT 1000

-- on mysql
SELECT
    run.instance, lease.process, run.consumer, run.message_id, run.event_type, run.call_name, run.is_on_time,
    timestampdiff(MICROSECOND, run.occurred_at, utc_timestamp(6)) DIV 1000,
    timestampdiff(MICROSECOND, run.started_at, utc_timestamp(6)) DIV 1000
FROM inbox_running AS run
JOIN outbox_lease AS lease ON lease.owner = run.instance AND lease.ends_at > utc_timestamp(6)
ORDER BY run.started_at LIMIT 1000
