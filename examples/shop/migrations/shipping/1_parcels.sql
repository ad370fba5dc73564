CREATE TABLE parcels (order_id uuid PRIMARY KEY);
