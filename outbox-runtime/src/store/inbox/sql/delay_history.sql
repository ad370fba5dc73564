-- $1 the first minute. Returns the longest delay of each minute and consumer, in milliseconds.

-- on postgres, sqlite, mysql
SELECT minute, consumer, max(longest) FROM inbox_delay WHERE minute >= $1 GROUP BY minute, consumer
