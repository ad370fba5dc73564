-- Counts the rows of another statement, and takes its arguments.

-- on postgres, sqlite
SELECT count(*) FROM ({rows}) AS counted

-- on mysql
SELECT count(*) FROM (
{rows}
) AS counted
