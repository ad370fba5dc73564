//! Composite keys, archiving, and columns that the database maintains.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::money::Cents;
use crate::steps::{
    add, assert_tables_fit, begin, count, get, is_sqlite, remove, run_one_of, save,
};

on_each_database!(
    tenants_with_equal_ids_are_separate,
    a_read_only_field_is_never_written_and_stale_until_the_next_load,
    remove_archives_the_row_and_keeps_its_children,
    an_archived_row_is_not_loaded_saved_or_added,
    a_missed_composite_key_with_a_partial_index_is_a_conflict,
);

#[value_object(id)]
#[derive(Debug, Clone, PartialEq)]
pub struct InvoiceKey {
    #[value_object(column = "tenant_id")]
    tenant: String,
    id: i64,
}

#[derive(Debug, Clone, Copy, PartialEq, sqlx::Type)]
#[sqlx(type_name = "invoice_state", rename_all = "lowercase")]
pub enum InvoiceState {
    Draft,
    Issued,
    Paid,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Discount {
    code: String,
    percent: Cents,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Line {
    #[entity(id)]
    sku: String,
    price: Cents,
}

#[domain_event(version = 1, name = "invoice.changed")]
pub struct InvoiceChanged {}

#[aggregate(
    table = "invoices",
    events(InvoiceChanged),
    archive = "deleted_at",
    unique(id.tenant, number)
)]
#[derive(Debug)]
pub struct Invoice {
    #[aggregate(id, embed)]
    id: InvoiceKey,
    number: String,
    state: InvoiceState,
    net: Cents,
    #[aggregate(read_only)]
    gross: Option<Cents>,
    #[aggregate(embed)]
    discount: Option<Discount>,
    #[aggregate(read_only)]
    created_at: Option<OffsetDateTime>,
    #[aggregate(read_only, column = "updated_at")]
    changed_at: Option<OffsetDateTime>,
    #[aggregate(
        children = "invoice_lines",
        parent = ["tenant_id", "invoice_id"],
        position = "position"
    )]
    lines: Vec<Line>,
    root: AggregateRoot,
}

trait InvoiceDb: TestDatabase + Stores<Invoice> {}

impl<DB: TestDatabase + Stores<Invoice>> InvoiceDb for DB {}

const MYSQL: &str = "
    CREATE TABLE invoices (
        tenant_id VARCHAR(20), id BIGINT, number VARCHAR(20) NOT NULL,
        state ENUM('draft', 'issued', 'paid') NOT NULL,
        net DECIMAL(12, 2) NOT NULL, gross DECIMAL(12, 2) GENERATED ALWAYS AS (net * 1.2) STORED,
        discount_code TEXT, discount_percent DECIMAL(5, 2), created_at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
        updated_at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
        deleted_at TIMESTAMP NULL, version INT NOT NULL, PRIMARY KEY (tenant_id, id),
        is_live BOOLEAN AS (if(deleted_at IS NULL, true, NULL)), UNIQUE numbers (tenant_id, number, is_live),
        CHECK ((discount_code IS NULL) = (discount_percent IS NULL))) ENGINE InnoDB;
    CREATE TABLE invoice_lines (
        tenant_id VARCHAR(20), invoice_id BIGINT, sku VARCHAR(20), position INT NOT NULL, price DECIMAL(12, 2) NOT NULL,
        PRIMARY KEY (tenant_id, invoice_id, sku), UNIQUE (tenant_id, invoice_id, position),
        FOREIGN KEY (tenant_id, invoice_id) REFERENCES invoices (tenant_id, id)) ENGINE InnoDB";

const SQLITE: &str = "
    CREATE TABLE invoices (
        tenant_id TEXT NOT NULL, id INTEGER NOT NULL, number TEXT NOT NULL, state TEXT NOT NULL DEFAULT 'draft',
        net INTEGER NOT NULL, gross INTEGER GENERATED ALWAYS AS (net * 12 / 10) STORED,
        discount_code TEXT, discount_percent INTEGER,
        created_at TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP, updated_at TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP,
        deleted_at TEXT, version INTEGER NOT NULL,
        PRIMARY KEY (tenant_id, id), CHECK ((discount_code IS NULL) = (discount_percent IS NULL)));
    CREATE UNIQUE INDEX numbers ON invoices (tenant_id, number) WHERE deleted_at IS NULL;
    CREATE TABLE invoice_lines (
        tenant_id TEXT NOT NULL, invoice_id INTEGER NOT NULL, sku TEXT NOT NULL, position INTEGER NOT NULL,
        price INTEGER NOT NULL, PRIMARY KEY (tenant_id, invoice_id, sku), UNIQUE (tenant_id, invoice_id, position),
        FOREIGN KEY (tenant_id, invoice_id) REFERENCES invoices);
    CREATE TRIGGER invoices_touch AFTER UPDATE ON invoices BEGIN
        UPDATE invoices SET updated_at = CURRENT_TIMESTAMP WHERE tenant_id = NEW.tenant_id AND id = NEW.id;
    END";

fn key(tenant: &str, id: i64) -> InvoiceKey {
    let tenant = tenant.to_owned();
    InvoiceKey { tenant, id }
}

fn invoice(tenant: &str, id: i64, number: &str) -> Invoice {
    let line = |sku: &str| Line {
        sku: sku.to_owned(),
        price: Cents(500),
    };
    Invoice {
        id: key(tenant, id),
        number: number.to_owned(),
        state: InvoiceState::Draft,
        net: Cents(1_000),
        gross: None,
        discount: None,
        created_at: None,
        changed_at: None,
        lines: vec![line("b"), line("a")],
        root: AggregateRoot::new(),
    }
}

/// Creates the tables, and the invoices 1 and 2 of the tenants `blue` and `red`.
async fn create<DB: InvoiceDb>(fixture: &Fixture<DB>) {
    run_one_of(fixture, include_str!("invoices.sql"), SQLITE, MYSQL).await;
    for (tenant, id) in [("blue", 1), ("blue", 2), ("red", 1), ("red", 2)] {
        let mut invoice = invoice(tenant, id, &format!("N-{id}"));
        add(fixture, &mut invoice).await.unwrap();
    }
}

async fn load<DB: InvoiceDb>(fixture: &Fixture<DB>, tenant: &str, id: i64) -> Invoice {
    get::<Invoice, DB>(fixture, &key(tenant, id)).await.unwrap()
}

#[test]
fn the_parts_of_a_composite_id_are_percent_encoded() {
    assert_eq!(key("blue", 1).to_string(), "blue/1");
    assert_eq!(key("a/b", 1).to_string(), "a%2Fb/1");
    assert_eq!(key("a%2Fb", 1).to_string(), "a%252Fb/1");
}

async fn tenants_with_equal_ids_are_separate<DB: InvoiceDb>(fixture: Fixture<DB>) {
    create(&fixture).await;
    assert_tables_fit(&fixture, file!()).await;
    let mut changed = load(&fixture, "red", 1).await;
    changed.state = InvoiceState::Issued;
    changed.discount = Some(Discount {
        code: "SPRING".to_owned(),
        percent: Cents(1_250),
    });
    changed.lines.reverse();
    changed.lines[0].price = Cents(1);
    changed.raise(InvoiceChanged {});
    save(&fixture, &mut changed).await.unwrap();
    let owners = "SELECT aggregate_id FROM outbox_message";
    assert_eq!(fixture.texts(owners).await, ["red/1"]);
    assert_eq!(count(&fixture, "invoices WHERE version = 1").await, 3);

    let mut uow = begin(&fixture).await;
    let keys = [key("red", 1), key("blue", 2), key("blue", 1)];
    let found = uow.get_many::<Invoice>(&keys).await.unwrap();
    assert_eq!(found[0].state, InvoiceState::Issued);
    assert_eq!(found[0].discount, changed.discount);
    assert_eq!(found[0].lines, changed.lines);
    for other in &found[1..] {
        assert_eq!(other.lines, invoice("", 0, "").lines);
        assert_eq!(other.discount, None);
    }
    let by_number = Invoice::by_tenant_and_number("red", "N-2");
    let found = uow.find_by(by_number).await.unwrap();
    assert_eq!(found.unwrap().id, key("red", 2));
    let unknown = uow.find::<Invoice>(&key("green", 1)).await.unwrap();
    assert!(unknown.is_none());

    changed.id = key("blue", 1);
    let error = uow.save(&mut changed).await.unwrap_err();
    assert!(matches!(error, Error::IdChanged { .. }), "{error:?}");
}

async fn a_read_only_field_is_never_written_and_stale_until_the_next_load<DB: InvoiceDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let mut invoice = load(&fixture, "blue", 1).await;
    assert_eq!(invoice.gross, Some(Cents(1_200)));
    let created_at = invoice.created_at.unwrap();
    invoice.created_at = Some(OffsetDateTime::UNIX_EPOCH);
    invoice.changed_at = None;
    invoice.net = Cents(2_000);
    save(&fixture, &mut invoice).await.unwrap();
    assert_eq!(invoice.gross, Some(Cents(1_200)));

    let invoice = load(&fixture, "blue", 1).await;
    assert_eq!(invoice.gross, Some(Cents(2_400)));
    assert_eq!(invoice.created_at, Some(created_at));
    assert!(invoice.changed_at.is_some());
}

async fn remove_archives_the_row_and_keeps_its_children<DB: InvoiceDb>(fixture: Fixture<DB>) {
    create(&fixture).await;
    let mut invoice = load(&fixture, "blue", 1).await;
    invoice.state = InvoiceState::Paid;
    invoice.lines.reverse();
    invoice.raise(InvoiceChanged {});
    remove(&fixture, &mut invoice).await.unwrap();

    let archived = "
        SELECT i.tenant_id || ' ' || id || ' ' || CAST(state AS text) || ' v' || version || ' ' || sku
        FROM invoices i JOIN invoice_lines l ON l.tenant_id = i.tenant_id AND invoice_id = id
        WHERE deleted_at IS NOT NULL ORDER BY position";
    let expected = ["blue 1 paid v2 a", "blue 1 paid v2 b"];
    assert_eq!(fixture.texts(archived).await, expected);
    assert_eq!(fixture.events().await, 1);
    if is_sqlite::<DB>() {
        let times = "SELECT deleted_at FROM invoices WHERE deleted_at IS NOT NULL";
        let time = OffsetDateTime::parse(&fixture.texts(times).await[0], &Rfc3339).unwrap();
        assert!(time.offset().is_utc(), "{time}");
    }
}

async fn an_archived_row_is_not_loaded_saved_or_added<DB: InvoiceDb>(fixture: Fixture<DB>) {
    create(&fixture).await;
    let mut archived = load(&fixture, "blue", 1).await;
    remove(&fixture, &mut archived).await.unwrap();

    let id = key("blue", 1);
    let mut uow = begin(&fixture).await;
    assert!(uow.find::<Invoice>(&id).await.unwrap().is_none());
    assert!(uow.find_for_update::<Invoice>(&id).await.unwrap().is_none());
    let by_number = Invoice::by_tenant_and_number("blue", "N-1");
    assert!(uow.find_by(by_number).await.unwrap().is_none());
    let ids = [key("blue", 2), id];
    let error = uow.get_many::<Invoice>(&ids).await.unwrap_err();
    assert!(matches!(error, Error::NotFound { .. }), "{error:?}");
    uow.rollback().await.unwrap();

    // It has the version of its row.
    archived.lines.clear();
    let error = save(&fixture, &mut archived).await.unwrap_err();
    assert!(matches!(error, Error::VersionConflict { .. }), "{error:?}");
    let mut same_id = invoice("blue", 1, "N-9");
    let error = add(&fixture, &mut same_id).await.unwrap_err();
    assert!(matches!(error, Error::AlreadyExists { .. }), "{error:?}");
    assert_eq!(count(&fixture, "invoice_lines").await, 8);

    let mut same_number = invoice("blue", 3, "N-1");
    add(&fixture, &mut same_number).await.unwrap();
    let by_number = Invoice::by_tenant_and_number("blue", "N-1");
    let found = begin(&fixture).await.find_by(by_number).await.unwrap();
    assert_eq!(found.unwrap().id, key("blue", 3));
}

async fn a_missed_composite_key_with_a_partial_index_is_a_conflict<DB: InvoiceDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let mut uow = begin(&fixture).await;
    let by_number = Invoice::by_tenant_and_number("blue", "N-3");
    assert!(uow.find_by(by_number).await.unwrap().is_none());
    add(&fixture, &mut invoice("blue", 3, "N-3")).await.unwrap();
    uow.add(&mut invoice("blue", 4, "N-3")).await.unwrap();
    let error = uow.commit().await.unwrap_err();
    assert!(matches!(error, Error::KeyConflict { .. }), "{error:?}");
}
