CREATE TABLE tenants (name text PRIMARY KEY);

CREATE TABLE preferences (
    tenant   text PRIMARY KEY DEFAULT current_setting('app.tenant') REFERENCES tenants,
    currency text NOT NULL
);
ALTER TABLE preferences ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY own_rows ON preferences USING (tenant = current_setting('app.tenant'));

CREATE TABLE orders (
    tenant  text   NOT NULL REFERENCES tenants,
    number  bigint NOT NULL,
    cents   bigint NOT NULL,
    version bigint NOT NULL,
    PRIMARY KEY (tenant, number)
);
ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY own_rows ON orders USING (tenant = current_setting('app.tenant'));

CREATE TABLE invoices (
    tenant       text   NOT NULL DEFAULT current_setting('app.tenant') REFERENCES tenants,
    order_number bigint NOT NULL,
    cents        bigint NOT NULL,
    PRIMARY KEY (tenant, order_number)
);
ALTER TABLE invoices ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY own_rows ON invoices USING (tenant = current_setting('app.tenant'));

CREATE TABLE closings (
    tenant text   NOT NULL DEFAULT current_setting('app.tenant') REFERENCES tenants,
    day    date   NOT NULL,
    cents  bigint NOT NULL
);
ALTER TABLE closings ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY own_rows ON closings USING (tenant = current_setting('app.tenant'));
