-- $1 a consumer, $2 the event type that marks it as reading the history.
DELETE FROM inbox_consumer WHERE consumer = $1 AND event_type = $2
