-- Lets the forgotten groups continue at the relay's positions.

-- on postgres, sqlite
UPDATE outbox_subscription AS own
SET state = 'reading', anchor_id = NULL, position = greatest(own.position, ( -- only postgres
SET state = 'reading', anchor_id = NULL, position = max(own.position, ( -- only sqlite
    SELECT min(relay.position) FROM outbox_shard AS relay WHERE relay.shard / 4 = own.partition
))
WHERE own.state = 'forgotten' AND own.consumer = ''

-- on mysql
UPDATE outbox_subscription AS own
SET state = 'reading', anchor_id = NULL, position = greatest(own.position, (
    SELECT min(relay.position) FROM outbox_shard AS relay WHERE relay.shard DIV 4 = own.partition
))
WHERE own.state = 'forgotten' AND own.consumer = ''
