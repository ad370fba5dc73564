-- Locks the order until the commit, which keeps its events in order.
INSERT INTO orders (id, total_cents, version) VALUES ($1, $2, 1)
ON CONFLICT (id) DO UPDATE SET total_cents = orders.total_cents + $2, version = orders.version + 1
RETURNING version
