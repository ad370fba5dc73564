-- The tables of outbox-runtime on MySQL and MariaDB. The migrations of PostgreSQL up to number 12 describe the columns.
--
-- Each statement commits on its own, and can be repeated. Times are in UTC. The collation keeps texts apart that differ
-- in case, accents or trailing spaces; each server has its own name for it. Payloads are not `JSON`, which changes
-- them.

CREATE TABLE IF NOT EXISTS outbox_lease (
    owner BINARY(16) PRIMARY KEY,
    role VARCHAR(32) NOT NULL,
    started_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    ends_at DATETIME(6) NOT NULL,
    published_at DATETIME(6),
    max_shards SMALLINT,
    consumer_list BIGINT,
    handlers LONGTEXT,
    process LONGTEXT NOT NULL DEFAULT (''),
    health LONGTEXT NOT NULL DEFAULT ('')
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- A transaction locks one of these rows in share mode before it inserts an event. So the relay can tell whether a
-- missing id can still appear.
CREATE TABLE IF NOT EXISTS outbox_slot (
    slot SMALLINT PRIMARY KEY
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_slot (slot)
WITH RECURSIVE numbers (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n < 255)
SELECT n FROM numbers
ON DUPLICATE KEY UPDATE slot = slot;

-- `writer_slot` is the slot that the writer has locked. It has no default, so that no writer forgets the lock.
CREATE TABLE IF NOT EXISTS outbox_message (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    writer_slot SMALLINT NOT NULL,
    shard SMALLINT,
    message_id BINARY(16) NOT NULL DEFAULT (unhex(replace(uuid(), '-', ''))),
    event_type VARCHAR(255) NOT NULL,
    schema_version INT NOT NULL DEFAULT 1,
    aggregate_type LONGTEXT,
    aggregate_id LONGTEXT,
    sequence BIGINT,
    correlation_id LONGTEXT,
    causation_id LONGTEXT,
    producer LONGTEXT,
    occurred_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    traceparent LONGTEXT,
    tracestate LONGTEXT,
    headers LONGTEXT,
    business_key VARCHAR(500),
    payload LONGTEXT NOT NULL,
    CHECK (shard BETWEEN 0 AND 63 AND schema_version > 0),
    CHECK (headers IS NULL OR json_valid(headers)),
    CHECK ((aggregate_type IS NULL) = (aggregate_id IS NULL)),
    UNIQUE INDEX outbox_message_business_key (business_key, event_type),
    INDEX outbox_message_correlation (correlation_id(100)),
    INDEX outbox_message_occurred (occurred_at)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- `row_key` keeps business keys unique. A unique index would lock the neighbours of a cancelled event, so that
-- transactions with different keys could deadlock.
CREATE TABLE IF NOT EXISTS outbox_scheduled (
    id BIGINT NOT NULL AUTO_INCREMENT,
    due_at DATETIME(6) NOT NULL,
    shard SMALLINT,
    message_id BINARY(16) NOT NULL DEFAULT (unhex(replace(uuid(), '-', ''))),
    event_type VARCHAR(255) NOT NULL,
    schema_version INT NOT NULL DEFAULT 1,
    aggregate_type LONGTEXT,
    aggregate_id LONGTEXT,
    sequence BIGINT,
    correlation_id LONGTEXT,
    causation_id LONGTEXT,
    producer LONGTEXT,
    occurred_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    traceparent LONGTEXT,
    tracestate LONGTEXT,
    headers LONGTEXT,
    business_key VARCHAR(500),
    payload LONGTEXT NOT NULL,
    row_key BINARY(16) NOT NULL DEFAULT (coalesce(
        unhex(left(sha2(concat(char_length(event_type), ':', event_type, business_key), 256), 32)), message_id
    )) PRIMARY KEY,
    CHECK (shard BETWEEN 0 AND 63 AND schema_version > 0),
    CHECK (headers IS NULL OR json_valid(headers)),
    CHECK ((aggregate_type IS NULL) = (aggregate_id IS NULL)),
    KEY (id),
    INDEX outbox_scheduled_business_key (business_key, event_type),
    INDEX outbox_scheduled_correlation (correlation_id(100)),
    INDEX outbox_scheduled_due (due_at, id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_shard (
    shard SMALLINT PRIMARY KEY,
    position BIGINT NOT NULL DEFAULT 0,
    epoch BIGINT NOT NULL DEFAULT 0,
    owner BINARY(16),
    anchor_position BIGINT DEFAULT 0,
    anchor_id BIGINT NOT NULL DEFAULT 0,
    anchor_message_id BINARY(16),
    lowest_id BIGINT NOT NULL DEFAULT 1,
    anchored_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    parkings BIGINT NOT NULL DEFAULT 0,
    FOREIGN KEY (owner) REFERENCES outbox_lease (owner) ON DELETE SET NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

INSERT INTO outbox_shard (shard)
WITH RECURSIVE numbers (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n < 63)
SELECT n FROM numbers
ON DUPLICATE KEY UPDATE shard = shard;

CREATE TABLE IF NOT EXISTS outbox_journal (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    instance BINARY(16) NOT NULL,
    from_position BIGINT NOT NULL,
    to_position BIGINT NOT NULL,
    messages BIGINT NOT NULL,
    published_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_incident (
    kind VARCHAR(700) PRIMARY KEY,
    detected_at DATETIME(6),
    detail LONGTEXT NOT NULL DEFAULT (''),
    position BIGINT NOT NULL DEFAULT 0,
    last_seen LONGTEXT NOT NULL DEFAULT ('')
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_routing (
    source VARCHAR(32) PRIMARY KEY,
    routing LONGTEXT NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- The last id that `next_id` has reserved for a table.
CREATE TABLE IF NOT EXISTS outbox_counter (
    name VARCHAR(255) PRIMARY KEY,
    last_id BIGINT UNSIGNED NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- By its random `token`, a failed attempt finds out whether DDL has committed its row.
CREATE TABLE IF NOT EXISTS inbox_message (
    consumer VARCHAR(255) NOT NULL,
    idempotency_key VARCHAR(500) NOT NULL,
    message_id BINARY(16) NOT NULL,
    event_type TEXT NOT NULL,
    processed_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    token BIGINT,
    PRIMARY KEY (consumer, idempotency_key),
    INDEX inbox_message_processed_at (processed_at),
    INDEX inbox_message_id (message_id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_attempt (
    consumer VARCHAR(255) NOT NULL,
    message_id BINARY(16) NOT NULL,
    has_crashed BOOLEAN NOT NULL DEFAULT false,
    runs_alone BIGINT NOT NULL DEFAULT 0,
    started_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    PRIMARY KEY (consumer, message_id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_call (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    name VARCHAR(200) NOT NULL,
    consumer VARCHAR(255) NOT NULL,
    idempotency_key VARCHAR(368) NOT NULL,
    message_id BINARY(16) NOT NULL,
    event_type VARCHAR(200) NOT NULL,
    call_key BINARY(16) NOT NULL,
    state VARCHAR(32) NOT NULL DEFAULT 'not_sent',
    attempts BIGINT NOT NULL DEFAULT 0,
    first_sent_at DATETIME(6),
    lease_until DATETIME(6),
    answer LONGTEXT,
    last_cause TEXT,
    changed_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    CHECK ((first_sent_at IS NULL) = (state = 'not_sent')),
    CHECK ((answer IS NOT NULL) = (state IN ('answered', 'settled'))),
    UNIQUE (name, event_type, idempotency_key),
    UNIQUE (message_id, name),
    INDEX inbox_call_unsettled (state, id),
    INDEX inbox_call_finished (changed_at)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_saga (
    `key` VARCHAR(500) PRIMARY KEY,
    saga VARCHAR(255) NOT NULL,
    id LONGTEXT NOT NULL,
    status VARCHAR(32) NOT NULL DEFAULT 'not_started',
    state LONGTEXT NOT NULL DEFAULT ('null'),
    state_version BIGINT NOT NULL DEFAULT 0,
    progress LONGTEXT NOT NULL DEFAULT ('{}'),
    timeouts LONGTEXT NOT NULL DEFAULT (''),
    due_at DATETIME(6),
    started_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    ended_at DATETIME(6),
    overdue_at DATETIME(6),
    version BIGINT NOT NULL DEFAULT 0,
    idle_since DATETIME(6) AS (CASE WHEN status <> 'running' THEN coalesce(ended_at, started_at) END) STORED,
    INDEX inbox_saga_due (saga, due_at),
    INDEX inbox_saga_running (status, saga, overdue_at),
    INDEX inbox_saga_status (status, `key`),
    INDEX inbox_saga_ended (idle_since)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_retention (
    only_row BOOLEAN PRIMARY KEY DEFAULT true,
    removed_until DATETIME(6) NOT NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_group (
    only_row BOOLEAN PRIMARY KEY DEFAULT true,
    consumer_group TEXT NOT NULL,
    registered_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    consumer_list BIGINT NOT NULL DEFAULT 1
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- The `event_type` of a pause can be too long for an index.
CREATE TABLE IF NOT EXISTS inbox_consumer (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    consumer VARCHAR(500) NOT NULL,
    event_type TEXT NOT NULL,
    oldest_version BIGINT NOT NULL,
    newest_version BIGINT NOT NULL,
    registered_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    seen_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    ended_at DATETIME(6),
    event_hash BINARY(32) AS (unhex(sha2(event_type, 256))) STORED,
    UNIQUE (consumer, event_hash, oldest_version, newest_version)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_partition (
    `partition` INT PRIMARY KEY,
    owner BINARY(16),
    FOREIGN KEY (owner) REFERENCES outbox_lease (owner) ON DELETE SET NULL
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- Parking locks the entry in the first index instead of the row. A foreign key would wait for a running retry.
CREATE TABLE IF NOT EXISTS outbox_parked_lane (
    consumer VARCHAR(255) NOT NULL,
    lane VARCHAR(500) NOT NULL,
    shard SMALLINT,
    waits_for VARCHAR(32) NOT NULL,
    next_attempt_at DATETIME(6),
    attempts BIGINT NOT NULL DEFAULT 0,
    failing_since DATETIME(6),
    event_type LONGTEXT,
    schema_version BIGINT,
    failed_release VARCHAR(255),
    failed_id BIGINT,
    cause_id BIGINT,
    CHECK ((next_attempt_at IS NOT NULL) = (waits_for = 'retry')),
    PRIMARY KEY (consumer, lane),
    INDEX outbox_parked_lane_name (lane, consumer),
    INDEX outbox_parked_lane_due (consumer, waits_for, next_attempt_at),
    INDEX outbox_parked_lane_program (consumer, event_type(200), schema_version, failed_release),
    INDEX outbox_parked_lane_dead (failed_id, waits_for),
    INDEX outbox_parked_lane_cause (cause_id, failed_id),
    INDEX outbox_parked_lane_cause_count (cause_id, consumer, waits_for, failed_id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_parked_message (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    consumer VARCHAR(255) NOT NULL,
    lane VARCHAR(500),
    log_id BIGINT,
    call_id BIGINT,
    idempotency_key VARCHAR(500),
    parked_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    discarded_at DATETIME(6),
    occurred_nanos INT,
    message_id BINARY(16) NOT NULL,
    event_type LONGTEXT NOT NULL,
    schema_version BIGINT NOT NULL,
    aggregate_type LONGTEXT,
    aggregate_id LONGTEXT,
    sequence BIGINT,
    correlation_id LONGTEXT,
    causation_id LONGTEXT,
    producer LONGTEXT,
    occurred_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    traceparent LONGTEXT,
    tracestate LONGTEXT,
    headers LONGTEXT,
    business_key VARCHAR(500),
    payload LONGTEXT NOT NULL,
    CHECK ((discarded_at IS NOT NULL) = (lane IS NULL)),
    INDEX outbox_parked_message_lane (consumer, lane, id),
    UNIQUE INDEX outbox_parked_message_log (log_id),
    INDEX outbox_parked_message_key (consumer, idempotency_key),
    INDEX outbox_parked_message_call (call_id),
    INDEX outbox_parked_message_id (message_id),
    INDEX outbox_parked_message_discarded (discarded_at),
    INDEX outbox_parked_message_consumer (consumer),
    INDEX outbox_parked_message_type (event_type(100)),
    INDEX outbox_parked_message_aggregate (aggregate_id(100)),
    INDEX outbox_parked_message_correlation (correlation_id(100))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- With a foreign key, a running retry would lock a gap here.
CREATE TABLE IF NOT EXISTS outbox_parked_attempt (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    parked_id BIGINT NOT NULL,
    attempt BIGINT NOT NULL,
    failed_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    cause TEXT NOT NULL,
    INDEX outbox_parked_attempt_of (parked_id, id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- With a subquery in a column, the server would compute all rows for each query.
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
    message.traceparent, message.tracestate, message.headers, message.business_key, message.payload
FROM outbox_parked_message AS message
LEFT JOIN outbox_parked_message AS oldest ON oldest.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = message.consumer AND head.lane = message.lane ORDER BY head.id LIMIT 1
)
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = message.consumer AND lane.lane = message.lane
    AND oldest.id = message.id
LEFT JOIN outbox_parked_attempt AS failure
    ON failure.id = (SELECT max(id) FROM outbox_parked_attempt WHERE parked_id = message.id);

CREATE TABLE IF NOT EXISTS outbox_operator_note (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    run BINARY(16) NOT NULL,
    action VARCHAR(32) NOT NULL,
    parked_id BIGINT,
    saga_id LONGTEXT,
    consumer TEXT NOT NULL,
    message_id BINARY(16) NOT NULL,
    event_type LONGTEXT NOT NULL,
    operator TEXT NOT NULL,
    reason TEXT NOT NULL,
    noted_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    INDEX outbox_operator_note_message (message_id),
    INDEX outbox_operator_note_run (run, id)
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_message_archive (
    id BIGINT PRIMARY KEY,
    shard SMALLINT,
    message_id BINARY(16) NOT NULL,
    event_type LONGTEXT NOT NULL,
    schema_version BIGINT NOT NULL,
    aggregate_type LONGTEXT,
    aggregate_id LONGTEXT,
    sequence BIGINT,
    correlation_id LONGTEXT,
    causation_id LONGTEXT,
    producer LONGTEXT,
    occurred_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    traceparent LONGTEXT,
    tracestate LONGTEXT,
    headers LONGTEXT,
    business_key VARCHAR(500),
    payload LONGTEXT NOT NULL,
    archived_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_journal_archive (
    id BIGINT PRIMARY KEY,
    instance BINARY(16) NOT NULL,
    from_position BIGINT NOT NULL,
    to_position BIGINT NOT NULL,
    messages BIGINT NOT NULL,
    published_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    archived_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS inbox_message_archive (
    id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    consumer VARCHAR(255) NOT NULL,
    idempotency_key VARCHAR(500) NOT NULL,
    message_id BINARY(16) NOT NULL,
    event_type TEXT NOT NULL,
    processed_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    archived_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_discarded_archive (
    id BIGINT PRIMARY KEY,
    consumer VARCHAR(255) NOT NULL,
    log_id BIGINT,
    idempotency_key VARCHAR(500),
    causes LONGTEXT NOT NULL,
    parked_at DATETIME(6) NOT NULL,
    discarded_at DATETIME(6) NOT NULL,
    occurred_nanos INT,
    message_id BINARY(16) NOT NULL,
    event_type LONGTEXT NOT NULL,
    schema_version BIGINT NOT NULL,
    aggregate_type LONGTEXT,
    aggregate_id LONGTEXT,
    sequence BIGINT,
    correlation_id LONGTEXT,
    causation_id LONGTEXT,
    producer LONGTEXT,
    occurred_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    traceparent LONGTEXT,
    tracestate LONGTEXT,
    headers LONGTEXT,
    business_key VARCHAR(500),
    payload LONGTEXT NOT NULL,
    archived_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS outbox_operator_note_archive (
    id BIGINT PRIMARY KEY,
    run BINARY(16) NOT NULL,
    action VARCHAR(32) NOT NULL,
    parked_id BIGINT,
    saga_id LONGTEXT,
    consumer TEXT NOT NULL,
    message_id BINARY(16) NOT NULL,
    event_type LONGTEXT NOT NULL,
    operator TEXT NOT NULL,
    reason TEXT NOT NULL,
    noted_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6)),
    archived_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

-- The table never exists without its first row.
CREATE TABLE IF NOT EXISTS outbox_migration (
    version BIGINT PRIMARY KEY,
    name VARCHAR(255) NOT NULL,
    compatible_from BIGINT,
    applied_at DATETIME(6) NOT NULL DEFAULT (utc_timestamp(6))
) ENGINE InnoDB ROW_FORMAT DYNAMIC CHARACTER SET utf8mb4
/*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */
SELECT 12 AS version, 'outbox' AS name, 1 AS compatible_from, utc_timestamp(6) AS applied_at;
