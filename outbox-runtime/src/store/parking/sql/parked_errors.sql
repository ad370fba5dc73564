-- Reads only these columns of `parked_list`, which saves most of its subqueries, and takes its arguments.

-- on postgres
SELECT number, last_cause FROM ({rows}) AS listed (number)

-- on sqlite
SELECT id, last_cause FROM ({rows}) AS listed

-- on mysql
SELECT id, last_cause FROM (
{rows}
) AS listed
