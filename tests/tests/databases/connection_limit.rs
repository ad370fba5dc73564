//! A server that has reached a connection limit is named, and no other one is called full.

use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, TestDatabase, on_database_servers, postgres, short_lease};
use sqlx::Pool;
use sqlx::pool::PoolOptions;
use tokio::net::TcpSocket;

use crate::notes::{NotesDb, app, create_notes, take_note, wait_for_filed};

on_database_servers!(
    #[ci(all)]
    the_start_names_the_limit,
    #[slow]
    the_health_names_the_limit_until_it_is_raised,
);

const LIMIT: &str = "connection limit";
const REMEDY: &str = "; reduce the pools or the number of instances";
const POOL_SIZE: u32 = 10;

/// A role with the name of the fixture's database.
struct Role<'f, DB: TestDatabase> {
    fixture: &'f Fixture<DB>,
    name: String,
    password: &'static str,
}

impl<'f, DB: TestDatabase> Role<'f, DB> {
    async fn create(fixture: &'f Fixture<DB>) -> Self {
        create_notes(fixture).await;
        let (query, create) = match DB::NAME {
            "MySQL" => (
                "SELECT database()",
                "CREATE USER `{}` IDENTIFIED BY 'secret' WITH MAX_USER_CONNECTIONS 50; GRANT ALL ON `{}`.* TO `{}`",
            ),
            _ => (
                "SELECT current_database()::text",
                "CREATE ROLE {} LOGIN PASSWORD 'secret'; GRANT ALL ON SCHEMA public TO {};
                 GRANT ALL ON ALL TABLES IN SCHEMA public TO {}; GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO {}",
            ),
        };
        let name = fixture.texts(query).await.remove(0);
        // Unlike MariaDB, MySQL accepts a password only with TLS or the feature `mysql-rsa`.
        let version = fixture.texts("SELECT version()").await.remove(0);
        let is_mysql = DB::NAME == "MySQL" && !version.contains("MariaDB");
        let password = if is_mysql { "" } else { "secret" };
        let create = create.replace("{}", &name).replace("secret", password);
        fixture.run_sql(&create).await;
        Self {
            fixture,
            name,
            password,
        }
    }

    /// Open connections stay.
    async fn limit(&self, connections: u32) {
        let name = &self.name;
        let sql = match DB::NAME {
            "MySQL" => format!("ALTER USER `{name}` WITH MAX_USER_CONNECTIONS {connections}"),
            _ => format!("ALTER ROLE {name} CONNECTION LIMIT {connections}"),
        };
        self.fixture.run_sql(&sql).await;
    }

    fn pool(&self, size: u32, timeout: Duration) -> Pool<DB> {
        let (scheme, rest) = self.fixture.url.split_once("://").unwrap();
        let address = rest.rsplit('@').next().unwrap();
        let url = format!("{scheme}://{}:{}@{address}", self.name, self.password);
        let options = PoolOptions::new().max_connections(size);
        options.acquire_timeout(timeout).connect_lazy(&url).unwrap()
    }

    fn impatient_pool(&self, size: u32) -> Pool<DB> {
        self.pool(size, Duration::from_secs(2))
    }

    fn patient_pool(&self) -> Pool<DB> {
        self.pool(POOL_SIZE, outbox_test_support::PATIENCE)
    }
}

async fn migration_error<DB: TestDatabase>(outbox: &Outbox<DB>) -> String {
    format!("{:?}", outbox.migrate().await.unwrap_err())
}

async fn the_start_names_the_limit<DB: NotesDb>(fixture: Fixture<DB>) {
    let role = Role::create(&fixture).await;
    role.limit(1).await;
    let _other_instance = role.patient_pool().acquire().await.unwrap();
    let (log, _guard) = Log::record();
    let outbox = || Outbox::new("test", role.impatient_pool(POOL_SIZE));
    // On a slow machine, the pool can time out before the server's answer.
    eventually!({
        let start = app(&outbox()).broker(InProcessBroker::new()).start();
        format!("{:?}", start.await.unwrap_err()).contains(&role.name)
    });
    assert!(log.text().contains(REMEDY), "{}", log.text());
    log.clear();
    eventually!(migration_error(&outbox()).await.contains(&role.name));
    for words in [LIMIT, &role.name, REMEDY] {
        assert!(log.text().contains(words), "{}", log.text());
    }
    assert!(!log.text().contains("secret"), "{}", log.text());
}

async fn the_health_names_the_limit_until_it_is_raised<DB: NotesDb>(fixture: Fixture<DB>) {
    let role = Role::create(&fixture).await;
    let pool = role.patient_pool();
    let mut opened = Vec::new();
    for _ in 0..POOL_SIZE {
        opened.push(pool.acquire().await.unwrap());
    }
    role.limit(POOL_SIZE).await;
    drop(opened);
    let outbox = Outbox::new("test", pool);
    let app = app(&outbox).broker(InProcessBroker::new());
    let app = app.relay_options(short_lease());
    let health = app.health();
    let running = app.start().await.unwrap();
    eventually!(health.get().to_string().contains(LIMIT), "{}", health.get());
    let status = async || format!("{:?}", fixture.outbox.status().await.unwrap());
    eventually!(status().await.contains(LIMIT));
    // The open connections keep working.
    take_note(&outbox, 1).await;
    wait_for_filed(&fixture, 1).await;

    role.limit(50).await;
    eventually!(!health.get().to_string().contains(LIMIT));
    running.shutdown().await.unwrap();
}

async fn request<DB: TestDatabase>(outbox: &Outbox<DB>) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.connection().await.map(drop)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_request_without_an_app_logs_the_limit_of_its_role_or_database() {
    let fixture = postgres().await;
    let role = Role::create(&fixture).await;
    let (log, _guard) = Log::record();
    for kind in ["role", "database"] {
        let set = |limit| format!("ALTER {kind} {} CONNECTION LIMIT {limit}", role.name);
        fixture.run_sql(&set(0)).await;
        let outbox = Outbox::new("test", role.impatient_pool(POOL_SIZE));
        let line = format!("too many connections for {kind}");
        eventually!({
            // Programs can match this error.
            let error = request(&outbox).await.unwrap_err();
            let Error::Database { source, .. } = &error else {
                panic!("{error}");
            };
            assert!(matches!(source, sqlx::Error::PoolTimedOut), "{error}");
            log.text().contains(&line)
        });
        assert_eq!(log.text().matches(&line).count(), 1, "{}", log.text());
        fixture.run_sql(&set(-1)).await;
    }
    assert_eq!(log.text().matches(REMEDY).count(), 2);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_full_server_that_goes_down_is_no_longer_called_full() {
    let fixture = postgres().await;
    let role = Role::create(&fixture).await;
    role.limit(0).await;
    let pool = role.impatient_pool(POOL_SIZE);
    let outbox = Outbox::new("test", pool.clone());
    eventually!(migration_error(&outbox).await.contains(LIMIT));

    // A port without a listener refuses connections.
    let down = TcpSocket::new_v4().unwrap();
    down.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let options = (*pool.connect_options()).clone().host("127.0.0.1");
    pool.set_connect_options(options.port(down.local_addr().unwrap().port()));
    let text = migration_error(&outbox).await;
    assert!(
        text.contains("pool timed out") && !text.contains(LIMIT),
        "{text}"
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_full_pool_is_not_called_a_full_server() {
    let fixture = postgres().await;
    let role = Role::create(&fixture).await;
    let (log, _guard) = Log::record();
    let pool = role.impatient_pool(1);
    let mut held = Vec::new();
    eventually!({
        held.extend(pool.acquire().await);
        !held.is_empty()
    });
    let outbox = Outbox::new("test", pool);
    request(&outbox).await.unwrap_err();
    let text = migration_error(&outbox).await;
    assert!(
        text.contains("pool timed out") && !text.contains(LIMIT),
        "{text}"
    );
    assert!(!log.text().contains(LIMIT), "{}", log.text());
}
