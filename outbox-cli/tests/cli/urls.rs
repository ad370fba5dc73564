//! URLs as providers hand them out, and tables as dumps leave them.

use outbox_servers::{Kind, Server, Setup};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{command, outbox, with_parameter};

on_each_database!(
    each_parameter_without_an_effect_is_named,
    migrate_says_that_tables_lack_their_rows
);

async fn each_parameter_without_an_effect_is_named<DB: TestDatabase>(fixture: Fixture<DB>) {
    assert_eq!(outbox(&fixture.url, "status").await.stderr, "");
    let url = with_parameter(
        &fixture.url,
        "pgbouncer=true&sslpassword=hunter&currentSchema=a&",
    );
    let output = outbox(&url, "status --json").await;
    output
        .check(
            0,
            &[
                "`pgbouncer` has no effect",
                "`sslpassword`",
                "`outbox_schema`",
            ],
        )
        .json();
    assert!(
        output.stderr.lines().count() == 3 && !output.stderr.contains("hunter"),
        "{output:?}"
    );
}

async fn migrate_says_that_tables_lack_their_rows<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql("DELETE FROM outbox_migration").await;
    let problem = "`outbox_migration` is empty";
    outbox(&fixture.url, "migrate").await.check(2, &[problem]);
    assert!(format!("{:?}", fixture.outbox.migrate().await).contains(problem));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn migrate_creates_no_second_outbox() {
    let fixture = outbox_tests::postgres().await;
    let url = |parameter| with_parameter(&fixture.url, &format!("outbox_prefix=b_&{parameter}"));
    outbox(&url("outbox_schema=billing"), "migrate")
        .await
        .check(0, &["Applied"]);
    for parameter in [
        "schema=billing",
        "outboxSchema=billing",
        "search_path=billing%2Cpublic",
    ] {
        outbox(&url(parameter), "migrate")
            .await
            .check(2, &["second outbox", "outbox_schema=billing"]);
    }
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM pg_tables WHERE tablename = 'b_outbox_message'")
            .await,
        1
    );
    outbox(&url("schema=public"), "migrate")
        .await
        .check(0, &["`schema` has no effect", "Applied"]);
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn system_certificates_verify_the_server_and_their_problems_are_named() {
        let server = Server::start_with(Kind::Postgres, Setup::default().tls(true)).unwrap();
        let url = with_parameter(server.url(), "sslrootcert=system");
        let mut trusting = command(&url, "migrate");
        let output = trusting
            .env("SSL_CERT_FILE", server.ca().unwrap())
            .output()
            .await
            .unwrap();
        assert!(
            output.status.success() && output.stderr.is_empty(),
            "{output:?}"
        );
        outbox(&url, "status")
            .await
            .check(2, &["UnknownIssuer", "`sslrootcert=FILE`"]);
        outbox(&format!("{url}&sslmode=require"), "status")
            .await
            .check(0, &["`sslrootcert` has no effect"]);
        outbox(&format!("{url}.pem&sslmode=verify-full"), "status")
            .await
            .check(2, &["of `sslrootcert`, system.pem"]);
    }
}
