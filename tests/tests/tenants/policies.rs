//! Row-level security that does not apply is an error, and so is work from which it would hide rows.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, postgres};
use sqlx::{PgPool, Postgres};

use crate::isolation::{Stock, role_of, with_policies};
use crate::seeded::Cart;
use crate::shop::{nobody, of, tenants};

const TABLES: &str = "
    CREATE TABLE plans (id bigint PRIMARY KEY, version bigint NOT NULL);
    CREATE TABLE memos (id bigint PRIMARY KEY, version bigint NOT NULL, tenant text DEFAULT current_setting('app.tenant'));
    CREATE TABLE memo_tags (memo_id bigint NOT NULL REFERENCES memos, tag text NOT NULL, PRIMARY KEY (memo_id, tag));
    INSERT INTO plans VALUES (1, 1);
    INSERT INTO memos VALUES (1, 1, 'blue');
    INSERT INTO stock VALUES (1, 10, 1, 'blue'), (2, 20, 1, 'green'), (3, 30, 1, 'all');";
const PROTECT_MEMOS: &str = "
    ALTER TABLE memos ENABLE ROW LEVEL SECURITY;
    CREATE POLICY own ON memos USING (tenant = current_setting('app.tenant'));";
const PROTECT_TAGS: &str = "
    ALTER TABLE memo_tags ENABLE ROW LEVEL SECURITY;
    CREATE POLICY own ON memo_tags USING (EXISTS (SELECT FROM memos WHERE id = memo_id));";
const UNITS: &str = "SELECT coalesce(sum(units), 0)::bigint FROM stock";

#[aggregate(table = "memos")]
pub struct Memo {
    id: i64,
    #[aggregate(children = "memo_tags", parent = "memo_id", column = "tag", unordered)]
    tags: Vec<String>,
    root: AggregateRoot,
}

#[aggregate(table = "plans", without_tenant)]
pub struct Plan {
    id: i64,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
struct Counted {}

#[idempotent_handler(consumer = "policies.count", key = "{message_id}")]
async fn count(_: &Counted, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let query = sqlx::query("INSERT INTO totals (units) SELECT sum(units) FROM stock");
    query.execute(uow.connection().await?).await?;
    Ok(())
}

#[domain_event(version = 1)]
struct NightBegan {}

#[idempotent_handler(consumer = "policies.night", key = "{message_id}", without_tenant)]
async fn reset(_: &NightBegan, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let query = sqlx::query("UPDATE stock SET units = 0");
    query.execute(uow.connection().await?).await?;
    Ok(())
}

async fn site() -> (Fixture<Postgres>, PgPool) {
    let fixture = postgres().await;
    let pool = with_policies(&fixture).await;
    fixture.run_sql(TABLES).await;
    (fixture, pool)
}

fn outbox(pool: &PgPool) -> Outbox<Postgres> {
    let builder = Outbox::builder("test", pool.clone());
    builder
        .tenants(tenants().setting("app.tenant"))
        .build()
        .unwrap()
}

fn app(pool: &PgPool) -> App<Postgres> {
    App::new(outbox(pool))
        .select_consumers(|name| name.starts_with("policies."))
        .without_table_check::<Account>()
        .without_table_check::<Cart>()
}

async fn start_and_stop(app: App<Postgres>) -> Result<(), String> {
    let started = app.database_broker().start().await;
    started
        .map_err(|error| error.to_string())?
        .shutdown()
        .await
        .unwrap();
    Ok(())
}

async fn units(uow: &mut UnitOfWork<'_, Postgres>) -> Result<i64> {
    Ok(sqlx::query_scalar(UNITS)
        .fetch_one(uow.connection().await?)
        .await?)
}

#[track_caller]
fn assert_refused<T>(result: Result<T, impl ToString>, part: &str) {
    let text = result.err().unwrap().to_string();
    assert!(text.contains(part), "{text}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_transaction_fails_as_soon_as_a_policy_does_not_apply() {
    let (fixture, pool) = site().await;
    let role = role_of(&fixture).await;
    let outbox = outbox(&pool);
    let own_units = async || units(&mut outbox.begin(of("blue")).await?).await;
    for (mistake, repair) in [
        (
            format!("ALTER ROLE {role} BYPASSRLS"),
            format!("ALTER ROLE {role} NOBYPASSRLS"),
        ),
        (
            format!("ALTER ROLE {role} SUPERUSER"),
            format!("ALTER ROLE {role} NOSUPERUSER"),
        ),
        (
            format!("ALTER TABLE stock OWNER TO {role}"),
            "ALTER TABLE stock FORCE ROW LEVEL SECURITY".to_owned(),
        ),
        (
            "ALTER TABLE stock DISABLE ROW LEVEL SECURITY".to_owned(),
            "ALTER TABLE stock ENABLE ROW LEVEL SECURITY".to_owned(),
        ),
    ] {
        assert_eq!(own_units().await.unwrap(), 10);
        fixture.run_sql(&mistake).await;
        assert_refused(own_units().await, "the policy of `stock` does not apply");
        let mut transaction = pool.begin().await.unwrap();
        let mut uow = outbox.join(&mut transaction, of("blue")).await.unwrap();
        assert_refused(uow.find::<Stock>(&2).await, "CREATE ROLE");
        transaction.rollback().await.unwrap();
        fixture.run_sql(&repair).await;
    }
    assert_eq!(own_units().await.unwrap(), 10);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_table_of_an_aggregate_needs_a_policy() {
    let (fixture, pool) = site().await;
    let outbox = outbox(&pool);
    let green = async || outbox.begin(of("green")).await.unwrap();
    assert!(green().await.find::<Plan>(&1).await.unwrap().is_some());
    for (table, repair) in [("memos", PROTECT_MEMOS), ("memo_tags", PROTECT_TAGS)] {
        let refusal = format!("no policy protects the table `{table}` of Memo");
        assert_refused(green().await.find::<Memo>(&1).await, &refusal);
        let ids = sqlx::query("SELECT id FROM memos WHERE false");
        assert_refused(green().await.find_all::<Memo>(ids).await, &refusal);
        let mut memo = Memo {
            id: 2,
            tags: Vec::new(),
            root: AggregateRoot::new(),
        };
        let mut uow = green().await;
        assert_refused(uow.add(&mut memo).await, &refusal);
        assert!(matches!(uow.commit().await, Err(Error::MustRollBack)));
        fixture.run_sql(repair).await;
    }
    assert!(green().await.find::<Memo>(&1).await.unwrap().is_none());
}

/// A view reads as its owner, which here is a superuser at first.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_view_must_pass_the_policy_on() {
    let (fixture, pool) = site().await;
    let view =
        "ALTER TABLE stock RENAME TO all_stock; CREATE VIEW stock AS SELECT * FROM all_stock";
    fixture.run_sql(view).await;
    let find = async |id| {
        outbox(&pool)
            .begin(of("blue"))
            .await?
            .find::<Stock>(&id)
            .await
    };
    assert_refused(find(2).await, "no policy protects the table `stock`");
    fixture
        .run_sql(&format!(
            "ALTER VIEW stock OWNER TO {}",
            role_of(&fixture).await
        ))
        .await;
    assert!(find(1).await.unwrap().is_some());
    assert!(find(2).await.unwrap().is_none());
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_first_start_is_refused_and_a_restart_is_not() {
    let (fixture, pool) = site().await;
    assert_refused(
        start_and_stop(app(&pool)).await,
        "the table `memos` of Memo",
    );
    let without_memos = |pool| app(pool).without_table_check::<Memo>();
    start_and_stop(without_memos(&pool)).await.unwrap();
    assert_refused(
        start_and_stop(app(&pool)).await,
        "the table `memos` of Memo",
    );
    let as_superuser = start_and_stop(without_memos(&fixture.pool)).await;
    assert_refused(as_superuser, "does not apply to the role");

    fixture
        .run_sql("ALTER TABLE stock DISABLE ROW LEVEL SECURITY")
        .await;
    let outbox = outbox(&pool);
    let mut transaction = pool.begin().await.unwrap();
    (outbox
        .raise_in(&mut transaction, of("blue"), Counted {})
        .await)
        .unwrap();
    transaction.commit().await.unwrap();
    let restarted = without_memos(&pool)
        .database_broker()
        .start()
        .await
        .unwrap();
    let waiting = "SELECT count(*) FROM outbox_parked_lane WHERE attempts > 0 AND next_attempt_at IS NOT NULL";
    fixture.wait_for(waiting, 1).await;
    assert_eq!(fixture.number("SELECT count(*) FROM totals").await, 0);
    fixture
        .run_sql("ALTER TABLE stock ENABLE ROW LEVEL SECURITY")
        .await;
    fixture.make_due().await;
    fixture
        .wait_for("SELECT coalesce(sum(units), 0)::bigint FROM totals", 10)
        .await;
    restarted.shutdown().await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_test_kit_applies_the_policies_to_a_superuser() {
    let (fixture, _) = site().await;
    fixture
        .run_sql(&[PROTECT_MEMOS, PROTECT_TAGS].concat())
        .await;
    let app = TestApp::start(app(&fixture.pool)).await.unwrap();
    let mut uow = app.outbox().begin(of("green")).await.unwrap();
    uow.raise(Counted {}).unwrap();
    uow.commit().await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(fixture.number("SELECT units FROM totals").await, 20);

    let mut transaction = fixture.pool.begin().await.unwrap();
    let mut uow = app
        .outbox()
        .join(&mut transaction, of("blue"))
        .await
        .unwrap();
    assert_eq!(units(&mut uow).await.unwrap(), 10);
    uow.commit().await.unwrap();
    let all = sqlx::query_scalar::<_, i64>(UNITS).fetch_one(&mut *transaction);
    assert_eq!(all.await.unwrap(), 60);
    transaction.rollback().await.unwrap();

    app.deliver(&envelope(NightBegan {})).await.unwrap();
    assert_refused(app.handle_all().await, "`allow_hidden_rows`");
    assert_eq!(fixture.number(UNITS).await, 60);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn work_without_a_tenant_never_succeeds_on_hidden_rows() {
    let (fixture, pool) = site().await;
    fixture
        .run_sql("CREATE POLICY shared ON stock FOR SELECT USING (tenant = 'all')")
        .await;
    let options = (*pool.connect_options()).clone();
    let pool = pool
        .options()
        .clone()
        .max_connections(1)
        .connect_lazy_with(options);
    sqlx::raw_sql("SET app.tenant = 'blue'")
        .execute(&pool)
        .await
        .unwrap();
    let outbox = outbox(&pool);
    let begin = async || outbox.begin(nobody()).await.unwrap();
    assert_refused(begin().await.find::<Stock>(&1).await, "`allow_hidden_rows`");
    assert!(units(&mut begin().await).await.is_err());

    let mut uow = begin().await;
    uow.get::<Plan>(&1).await.unwrap();
    uow.allow_hidden_rows();
    assert_eq!(units(&mut uow).await.unwrap(), 30);
    uow.rollback().await.unwrap();

    let mut uow = begin().await;
    uow.get::<Plan>(&1).await.unwrap();
    uow.set_header("tenant", "green").unwrap();
    assert_eq!(units(&mut uow).await.unwrap(), 50);
}
