-- Reads only these columns of `parked_list`, which saves most of its subqueries, and takes its arguments.

-- on postgres
SELECT number, state = 'discarded', last_cause FROM ({rows}) AS listed (number)

-- on sqlite
SELECT id, state = 'discarded', last_cause FROM ({rows}) AS listed

-- on mysql
SELECT id, state = 'discarded', last_cause FROM (
{rows}
) AS listed
