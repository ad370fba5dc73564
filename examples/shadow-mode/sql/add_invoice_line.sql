INSERT INTO invoice_lines (order_id, line, cents)
SELECT $1, COALESCE(MAX(line), 0) + 1, $2 FROM invoice_lines WHERE order_id = $1
