-- Lets consumers read the outbox with `DatabaseBroker`. Other programs work without this migration.

-- It has a row from the first start with that broker. `position` is where a new consumer group starts: the relay has
-- published the events up to it in another way. `first_id` is the id of the first event ever, if that is known.
CREATE TABLE outbox_start (
    only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
    position bigint  NOT NULL,
    first_id bigint
);

-- How far each reader has handled the four shards of a partition: every event up to `position` is handled or parked.
--   consumer       empty for the group. Otherwise, this consumer of the group reads the history
--   state          reading; joined: the consumer has caught up; forgotten: an operator has ended the reader
--   epoch          the fencing token. It increases with each subscription
--   inbox          identifies the database of the group
--   active_until   an instance reads until then
--   anchor_id      the highest row that was read when the position was stored, with `anchor_message_id`
CREATE TABLE outbox_subscription (
    consumer_group    text     COLLATE "C" NOT NULL,
    consumer          text     COLLATE "C" NOT NULL,
    partition         smallint NOT NULL,
    state             text     NOT NULL DEFAULT 'reading',
    position          bigint   NOT NULL,
    epoch             bigint   NOT NULL DEFAULT 0,
    inbox             bigint,
    active_until      timestamptz,
    anchor_id         bigint,
    anchor_message_id uuid,
    PRIMARY KEY (consumer_group, consumer, partition)
) WITH (fillfactor = 50);

DO $privileges$
DECLARE
    shards pg_class := (SELECT class FROM pg_class AS class WHERE reltype = pg_typeof(NULL::outbox_shard));
    created regtype;
    one record;
BEGIN
    -- A role that can use the shards can use the subscriptions.
    FOREACH created IN ARRAY ARRAY[pg_typeof(NULL::outbox_start), pg_typeof(NULL::outbox_subscription)] LOOP
        EXECUTE format('ALTER TABLE %s OWNER TO %s', created, shards.relowner::regrole);
        FOR one IN
            SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS receiver
            FROM aclexplode(shards.relacl)
        LOOP
            EXECUTE format('GRANT %s ON %s TO %s', one.privilege_type, created, one.receiver);
            IF one.privilege_type = 'UPDATE' THEN
                EXECUTE format('GRANT INSERT, DELETE ON %s TO %s', created, one.receiver);
            END IF;
        END LOOP;
    END LOOP;
END
$privileges$;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (15, 'subscriptions', 1);
