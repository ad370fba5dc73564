-- $1 instance, $2 shards, $3 epochs, $4 positions, $5 the numbers of parkings that the instance knows of, $6 to $8 the
-- journal entry or NULL, $9 to $12 the anchor, $13 a shard, $14 a position that was stored for it. If that is lost,
-- no row matches the anchor. A statement that was given up can arrive late, and then changes nothing.
WITH journal AS (
    INSERT INTO outbox_journal (instance, from_position, to_position, messages)
    SELECT $1, $6, $7, $8 WHERE $6::bigint IS NOT NULL
),
mine AS MATERIALIZED (
    SELECT
        mine.shard,
        given.position,
        given.position > mine.position AS moves,
        CASE WHEN mine.anchor_position = mine.position THEN mine.lowest_id ELSE 0 END AS lowest_id
    FROM unnest($2::smallint[], $3::bigint[], $4::bigint[], $5::bigint[]) AS given (shard, epoch, position, parkings)
    JOIN outbox_shard AS mine
        ON mine.shard = given.shard AND mine.epoch = given.epoch AND mine.owner = $1 AND mine.parkings >= given.parkings
    WHERE (SELECT outbox_require_log($9::text::regclass, $10, CASE
        WHEN (SELECT position FROM outbox_shard WHERE shard = $13) < $14 THEN -1 ELSE $11
    END, $12))
    ORDER BY mine.shard
    FOR UPDATE OF mine
),
moved AS (
    UPDATE outbox_shard AS shard
    SET position = mine.position,
        anchor_position = mine.position,
        anchor_id = $11,
        anchor_message_id = $12,
        -- It never falls, because a lower row is the sign of reused ids.
        lowest_id = greatest(mine.lowest_id, least(
            (SELECT id FROM outbox_message WHERE id >= (SELECT min(lowest_id) FROM mine) ORDER BY id LIMIT 1),
            mine.position + 1
        )),
        anchored_at = clock_timestamp()
    FROM mine
    WHERE shard.shard = mine.shard AND mine.moves
)
SELECT shard FROM mine
