-- Written from the EF Core model of the ordering service of dotnet/eShop, plus the columns "Version".

CREATE SCHEMA ordering;

CREATE SEQUENCE ordering.orderseq     INCREMENT 10;
CREATE SEQUENCE ordering.orderitemseq INCREMENT 10;
CREATE SEQUENCE ordering.buyerseq     INCREMENT 10;
CREATE SEQUENCE ordering.paymentseq   INCREMENT 10;

CREATE TABLE ordering.cardtypes (
    "Id"   integer      PRIMARY KEY,
    "Name" varchar(200) NOT NULL
);
INSERT INTO ordering.cardtypes VALUES (1, 'Amex'), (2, 'Visa'), (3, 'MasterCard');

CREATE TABLE ordering.buyers (
    "Id"           integer      PRIMARY KEY,
    "IdentityGuid" varchar(200) NOT NULL UNIQUE,
    "Name"         text,
    "Version"      bigint       NOT NULL DEFAULT 1
);

CREATE TABLE ordering.paymentmethods (
    "Id"             integer      PRIMARY KEY,
    "BuyerId"        integer      NOT NULL REFERENCES ordering.buyers ON DELETE CASCADE,
    "CardTypeId"     integer      NOT NULL REFERENCES ordering.cardtypes ON DELETE CASCADE,
    "Alias"          varchar(200) NOT NULL,
    "CardHolderName" varchar(200) NOT NULL,
    "CardNumber"     varchar(25)  NOT NULL,
    "Expiration"     timestamptz  NOT NULL
);
CREATE INDEX ON ordering.paymentmethods ("BuyerId");

CREATE TABLE ordering.orders (
    "Id"              integer     PRIMARY KEY,
    "OrderDate"       timestamptz NOT NULL,
    "OrderStatus"     varchar(30) NOT NULL,
    "Description"     text,
    "BuyerId"         integer     REFERENCES ordering.buyers,
    "PaymentMethodId" integer     REFERENCES ordering.paymentmethods ON DELETE RESTRICT,
    "Address_Street"  text,
    "Address_City"    text,
    "Address_State"   text,
    "Address_Country" text,
    "Address_ZipCode" text,
    "Version"         bigint      NOT NULL DEFAULT 1
);
CREATE INDEX ON ordering.orders ("BuyerId");

CREATE TABLE ordering."orderItems" (
    "Id"          integer PRIMARY KEY,
    "OrderId"     integer NOT NULL REFERENCES ordering.orders ON DELETE CASCADE,
    "ProductId"   integer NOT NULL,
    "ProductName" text    NOT NULL,
    "PictureUrl"  text,
    "UnitPrice"   numeric NOT NULL,
    "Discount"    numeric NOT NULL,
    "Units"       integer NOT NULL
);
CREATE INDEX ON ordering."orderItems" ("OrderId");

CREATE TABLE ordering.requests (
    "Id"   uuid        PRIMARY KEY,
    "Name" text        NOT NULL,
    "Time" timestamptz NOT NULL
);
