-- $1 service. Returns no row if the inbox has read its outbox from the start.

-- on postgres, sqlite, mysql
SELECT last_id FROM inbox_source WHERE service = $1
