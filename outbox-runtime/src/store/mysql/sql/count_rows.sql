-- Counts the rows of another statement, and takes its arguments.
SELECT count(*) FROM (
{rows}
) AS counted
