-- $1 id of a parked message, $2 number of claims of its call.

-- on postgres, sqlite, mysql
SELECT true FROM inbox_rate_turn WHERE parked_id = $1 AND attempts = $2
