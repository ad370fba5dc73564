-- Made up for composite keys, archiving and columns that the database maintains.

CREATE TYPE invoice_state AS ENUM ('draft', 'issued', 'paid');

CREATE TABLE invoices (
    tenant_id        text          NOT NULL,
    id               bigint        NOT NULL,
    number           text          NOT NULL,
    state            invoice_state NOT NULL DEFAULT 'draft',
    net              numeric(12,2) NOT NULL,
    gross            numeric(12,2) GENERATED ALWAYS AS (net * 1.2) STORED,
    discount_code    text,
    discount_percent numeric(5,2),
    created_at       timestamptz   NOT NULL DEFAULT now(),
    updated_at       timestamptz   NOT NULL DEFAULT now(),
    deleted_at       timestamptz,
    version          bigint        NOT NULL,
    PRIMARY KEY (tenant_id, id),
    CHECK ((discount_code IS NULL) = (discount_percent IS NULL))
);
CREATE UNIQUE INDEX ON invoices (tenant_id, number) WHERE deleted_at IS NULL;

CREATE TABLE invoice_lines (
    tenant_id  text          NOT NULL,
    invoice_id bigint        NOT NULL,
    sku        text          NOT NULL,
    position   integer       NOT NULL,
    price      numeric(12,2) NOT NULL,
    PRIMARY KEY (tenant_id, invoice_id, sku),
    UNIQUE (tenant_id, invoice_id, position),
    FOREIGN KEY (tenant_id, invoice_id) REFERENCES invoices
);

CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.updated_at := now();
    RETURN NEW;
END
$$;
CREATE TRIGGER invoices_touch BEFORE UPDATE ON invoices FOR EACH ROW EXECUTE FUNCTION touch();
