//! A check never misses the rows of a tenant without saying so.

use outbox_runtime::Tenants;
use outbox_runtime::prelude::*;
use sqlx::postgres::PgConnectOptions;
use sqlx::{PgPool, Postgres};

use super::whole::sections;
use super::{CLAIMS, adds_up, create};

async fn check_as(outbox: &Outbox<Postgres>, tenant: Option<&str>) -> Result<String> {
    let context = match tenant {
        Some(tenant) => MessageContext::new().header("tenant", tenant),
        None => MessageContext::new().without_tenant(),
    };
    // The future is `Send`.
    let outbox = outbox.clone();
    let check = tokio::spawn(async move { outbox.check_aggregates(context, adds_up).await });
    Ok(check.await.unwrap()?.to_string())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn row_level_security_hides_no_row_unless_the_report_names_the_tenant() {
    let fixture = outbox_tests::postgres().await;
    create(&fixture, 1_000).await;
    let role = fixture
        .texts("SELECT current_database()::text")
        .await
        .remove(0);
    let policies = format!(
        "CREATE ROLE {role} IN ROLE pg_read_all_data;
         UPDATE claim SET cents = 0 WHERE id = 999;
         ALTER TABLE claim ENABLE ROW LEVEL SECURITY;
         CREATE POLICY own ON claim USING ((ARRAY['blue', 'green'])[id % 2 + 1] = current_setting('app.tenant', true))"
    );
    fixture.run_sql(&policies).await;
    let options: PgConnectOptions = fixture.url.parse().unwrap();
    let pool = PgPool::connect_with(options.options([("role", &role)]))
        .await
        .unwrap();
    let with_tenants = |pool: &PgPool| {
        let tenants = Tenants::header("tenant")
            .setting("app.tenant")
            .default_tenant("blue");
        Outbox::builder("test", pool.clone())
            .tenants(tenants)
            .build()
            .unwrap()
    };
    let (restricted, undeclared) = (with_tenants(&pool), Outbox::new("test", pool.clone()));

    let default = restricted
        .check_aggregates(MessageContext::new(), adds_up)
        .await;
    assert_eq!(
        default.unwrap().to_string(),
        "Claim, as the tenant \"blue\": 0 of 500 stored aggregates failed the check"
    );
    let green = check_as(&restricted, Some("green")).await.unwrap();
    assert!(
        green.starts_with("Claim, as the tenant \"green\": 1 of 500 "),
        "{green}"
    );
    let all = check_as(&with_tenants(&fixture.pool), None).await.unwrap();
    assert!(all.starts_with("Claim: 1 of 1000 "), "{all}");

    // The default tenant does not stand for all tenants.
    let error = restricted.check_stored().await.unwrap_err().to_string();
    assert!(error.ends_with("or check each tenant"), "{error}");
    let each = restricted.check_stored().tenants(["blue", "green"]);
    assert_eq!(
        sections(&each.rule(adds_up).await.unwrap(), "Claim"),
        "Claim, as the tenant \"blue\": 0 of 500 stored aggregates failed the check
Claim, as the tenant \"green\": 1 of 500 stored aggregates failed the check
- the rule failed: wrong total
  count: 1; first ids: 999"
    );

    for table in ["claim", "damage"] {
        for outbox in [&restricted, &undeclared] {
            let error = check_as(outbox, None).await.unwrap_err().to_string();
            assert!(
                error.contains(table) && error.ends_with("or check each tenant"),
                "{error}"
            );
        }
        let only_children = "ALTER TABLE claim DISABLE ROW LEVEL SECURITY; ALTER TABLE damage ENABLE ROW LEVEL SECURITY";
        fixture.run_sql(only_children).await;
    }
    pool.close().await;
    fixture.run_sql(&format!("DROP ROLE {role}")).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_report_names_the_schema_that_it_covers() {
    let fixture = outbox_tests::postgres().await;
    create(&fixture, 200).await;
    let schema = "
        CREATE SCHEMA tenant_blue;
        ALTER TABLE claim SET SCHEMA tenant_blue;
        ALTER TABLE damage SET SCHEMA tenant_blue;";
    fixture.run_sql(&[schema, CLAIMS].concat()).await;
    let outbox = Outbox::builder("test", fixture.pool.clone()).schema("public");
    let tenants = Tenants::header("tenant").schemas("tenant_", "blue");
    let outbox = outbox.tenants(tenants).build().unwrap();
    for (tenant, start) in [
        (Some("blue"), "Claim, as the tenant \"blue\": 0 of 200 "),
        (None, "Claim, outside of any tenant: 0 of 0 "),
    ] {
        let report = check_as(&outbox, tenant).await.unwrap();
        assert!(report.starts_with(start), "{report}");
    }
    let unknown = check_as(&outbox, Some("green")).await;
    assert!(matches!(unknown, Err(Error::Database { .. })));

    let unnamed = outbox.check_stored().await;
    assert!(matches!(unnamed, Err(Error::InvalidArgument(_))));
    let report = outbox.check_stored().tenants(["blue"]).await.unwrap();
    assert_eq!(
        sections(&report, "Claim"),
        "Claim, as the tenant \"blue\": 0 of 200 stored aggregates failed the check"
    );
}
