-- The first column numbers the rows. `ranks` has the place of each in the order of the locks, or 0 if it is left out.
-- With `sign`, the planner expects one row, so it uses the table's index and keeps this order.
(
    SELECT * FROM (VALUES {rows}) AS given WHERE sign(({ranks})[column1]) = 1 ORDER BY ({ranks})[column1]
) AS v
