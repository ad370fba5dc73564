-- Reads only these columns of `parked_list`, which saves most of its subqueries, and takes its arguments.
SELECT id, state = 'discarded', last_cause FROM (
{rows}
) AS listed
