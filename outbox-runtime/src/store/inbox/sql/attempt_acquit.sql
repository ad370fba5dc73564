-- Takes back the crashes that long suspects have collected, except for the first one.

-- on postgres, sqlite, mysql
UPDATE inbox_attempt SET runs_alone = -1 WHERE runs_alone < -1
