-- Stores the facts by which the runtime decides whether an effect has happened, and why a message waits. Each column may be
-- NULL, because the previous release does not write it.
--   outbox_parked_message.reason     why the message was parked
--   outbox_parked_attempt.code       the kind of the failure
--   outbox_parked_attempt.replay_id  the replay that holds the message
--   inbox_message.content            the fingerprint of the event, if another message can have its key
--   inbox_call.content               the same for the event that is sent
--   inbox_consumer.moved_at          when the consumer was moved to another service. It is back if `seen_at` is later
--   outbox_recurring.declared_with   the consumers of the app that declares the schedule, as a JSON array
--   outbox_recurring.omitted_at      when an app with one of them has started without the schedule
--   outbox_lease.health_reasons      the lines of `health` with their fields, as a JSON array
--   outbox_operator_note.aggregate_type, aggregate_id  the aggregate of a requeued or discarded message
--   inbox_call.progress              what a job has last reported, as JSON
--   outbox_parked_lane.covered_by    the first message of the lane when a unique job has last begun
--   outbox_parked_lane.covered_id    the last parked message of the lane at that time
-- These two have a default instead:
--   outbox_parked_lane.queue_key     the key with which the lane's first job takes turns
--   outbox_parked_lane.queue_rank    its negative priority

-- While a statement waits for its lock, as during a backup, all consumers wait too. `migrate` sets a shorter limit.
SET @outbox_lock_wait = @@lock_wait_timeout, lock_wait_timeout = CAST(least(@@lock_wait_timeout, 5) AS UNSIGNED);

-- MySQL has no IF NOT EXISTS for columns. If the table lacks the first one, the inner query reads the column of the outer
-- query, which is the statement that adds them. Without the `LIMIT`, MariaDB would read the whole table.
SET @outbox_statement = (
    SELECT coalesce((SELECT reason FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM outbox_parked_message LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {outbox_parked_message} ADD reason VARCHAR(32)' AS reason) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT code FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM outbox_parked_attempt LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {outbox_parked_attempt} ADD code VARCHAR(32), ADD replay_id VARCHAR(32)' AS code) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT content FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM inbox_message LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {inbox_message} ADD content TEXT' AS content) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT content FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM inbox_call LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {inbox_call} ADD content TEXT, ADD progress TEXT' AS content) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT covered_id FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM outbox_parked_lane LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (
        SELECT concat(
            'ALTER TABLE {outbox_parked_lane} ADD queue_key VARCHAR(200) NOT NULL DEFAULT ''-'', ',
            'ADD queue_rank BIGINT NOT NULL DEFAULT 0, ADD covered_by BINARY(16), ADD covered_id BIGINT, ',
            'ADD INDEX queue_order (consumer, queue_key, queue_rank, next_attempt_at)'
        ) AS covered_id
    ) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT moved_at FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM inbox_consumer LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {inbox_consumer} ADD moved_at DATETIME(6)' AS moved_at) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT health_reasons FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM outbox_lease LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (SELECT 'ALTER TABLE {outbox_lease} ADD health_reasons MEDIUMTEXT' AS health_reasons) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT declared_with FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM outbox_recurring LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (
        SELECT 'ALTER TABLE {outbox_recurring} ADD declared_with MEDIUMTEXT, ADD omitted_at DATETIME(6)' AS declared_with
    ) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

SET @outbox_statement = (
    SELECT coalesce((SELECT aggregate_type FROM (SELECT 1) AS one LEFT JOIN (SELECT * FROM outbox_operator_note LIMIT 0) AS no_rows ON false), 'DO 0')
    FROM (
        SELECT 'ALTER TABLE {outbox_operator_note} ADD aggregate_type LONGTEXT, ADD aggregate_id LONGTEXT' AS aggregate_type
    ) AS missing
);
PREPARE add_columns FROM @outbox_statement;
EXECUTE add_columns;

DEALLOCATE PREPARE add_columns;

-- The view gets the column `reason`.
CREATE OR REPLACE SQL SECURITY INVOKER VIEW outbox_parked AS
SELECT
    message.id, nullif(message.consumer, '@relay') AS consumer, message.lane,
    CASE
        WHEN message.lane IS NULL THEN 'discarded'
        WHEN lane.waits_for IN ('operator', 'other_release') THEN 'dead'
        WHEN lane.waits_for = 'retry' AND lane.attempts > 0 THEN 'retrying'
        ELSE 'waiting'
    END AS state,
    lane.waits_for, nullif(oldest.id, message.id) AS waits_behind,
    coalesce(if(message.lane IS NULL, failure.attempt, lane.attempts), 0) AS attempts,
    lane.failing_since, lane.next_attempt_at, failure.cause AS last_cause,
    CASE WHEN lane.attempts > 0 THEN lane.cause_id END AS cause_id,
    message.parked_at, message.discarded_at, message.log_id, message.idempotency_key, message.message_id,
    message.event_type, message.schema_version, message.aggregate_type, message.aggregate_id, message.sequence,
    message.correlation_id, message.causation_id, message.producer, message.occurred_at, message.occurred_nanos,
    message.traceparent, message.tracestate, message.headers, message.business_key, message.payload, message.reason
FROM outbox_parked_message AS message
LEFT JOIN outbox_parked_message AS oldest ON oldest.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = message.consumer AND head.lane = message.lane ORDER BY head.id LIMIT 1
)
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = message.consumer AND lane.lane = message.lane
    AND oldest.id = message.id
LEFT JOIN outbox_parked_attempt AS failure
    ON failure.id = (SELECT max(id) FROM outbox_parked_attempt WHERE parked_id = message.id);

SET lock_wait_timeout = @outbox_lock_wait;

-- Where the next pass of retention reads the inbox. The highest time of a rule is its position, and the others are those of
-- keys that had to wait.
--   rule      which keys the pass keeps
--   key_time  a `processed_at` of `inbox_message`, in Unix microseconds
CREATE TABLE IF NOT EXISTS inbox_retention_mark (
    rule VARCHAR(200) NOT NULL,
    key_time BIGINT NOT NULL,
    PRIMARY KEY (rule, key_time)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- Unless an app has declared a retention, the previous release removes all inbox keys after 30 days. These rows give it
-- the other default ages, and none for the inbox. This release ignores them because of their time.
INSERT INTO outbox_retention (subject, consumer, age, at_least, archives, declared_at)
SELECT subject, '', 2592000000, 0, false, '1970-01-01'
FROM (SELECT 'outbox' AS subject UNION ALL SELECT 'journal' UNION ALL SELECT 'requests') AS subjects
WHERE NOT EXISTS (SELECT 1 FROM outbox_retention);


-- A process without an app has raised events that the workers can have skipped. The first worker with their handler
-- republishes them.
--   consumer     the consumer that the process has for them, or empty for the first one that the event type gets
--   is_unlisted  whether the process has seen that the list of consumers lacks it
--   since        a time before the first event
CREATE TABLE IF NOT EXISTS outbox_unannounced (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    event_type TEXT NOT NULL,
    consumer TEXT NOT NULL,
    is_unlisted BOOLEAN NOT NULL,
    since DATETIME(6) NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- The names on which stored data depends. Each row is one crate of a release that has started.
--   crate_name  empty for the row that shows that an app with certain crates has started
--   hash        identifies the row's crate and names
--   declared    the names, as JSON
CREATE TABLE IF NOT EXISTS outbox_release (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    crate_name TEXT NOT NULL,
    hash TEXT NOT NULL,
    declared LONGTEXT NOT NULL,
    started_at DATETIME(6) NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- The running jobs of queues. A row is a place only while its call has a valid lease, so none can leak.
--   is_full  with this job, its key has reached the limit `each`
--   spacing  the microseconds between two starts under the rate limit, or 0
CREATE TABLE IF NOT EXISTS inbox_place (
    consumer VARCHAR(255) NOT NULL,
    call_id BIGINT NOT NULL,
    queue_key VARCHAR(200) NOT NULL,
    is_full BOOLEAN NOT NULL,
    spacing BIGINT NOT NULL,
    PRIMARY KEY (consumer, call_id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- The jobs that were enqueued for an owner. Workers never write here.
--   name       the name of the job
--   owner      its owner, after the tenant
--   handle     a `JobHandle`
--   outcome    'open', or the job's final state once retention has seen it, at `closed_at`
CREATE TABLE IF NOT EXISTS outbox_job (
    message_id BINARY(16) NOT NULL PRIMARY KEY,
    name VARCHAR(200) NOT NULL,
    owner VARCHAR(200) NOT NULL,
    handle TEXT NOT NULL,
    schema_version BIGINT NOT NULL,
    payload LONGTEXT NOT NULL,
    enqueued_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    outcome VARCHAR(32) NOT NULL DEFAULT 'open',
    closed_at DATETIME(6),
    INDEX outbox_job_owner (name, owner, message_id),
    INDEX outbox_job_open (name, owner, closed_at, message_id),
    INDEX outbox_job_closed (closed_at, message_id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (25, 'effects', 1)
ON DUPLICATE KEY UPDATE name = name;
