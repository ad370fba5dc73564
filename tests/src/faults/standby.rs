//! Failover of PostgreSQL to a standby.

use std::mem;

use outbox_servers::Server;
use outbox_test_support::eventually;
use sqlx::{AssertSqlSafe, Connection, PgConnection};

/// Whether a commit waits for the standby.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Replication {
    /// The standby has each confirmed commit. It applies none until it is promoted.
    Synchronous,
    /// The standby lacks the commits after [`Standby::fall_behind`].
    Asynchronous,
}

/// A standby that receives the commits of a primary.
pub struct Standby(Server);

impl Standby {
    /// Starts a standby, and waits until it replicates.
    pub async fn start(primary: &Server, replication: Replication) -> Self {
        let standby = primary.start_standby().expect("the standby starts");
        let mut state = "async";
        if replication == Replication::Synchronous {
            configure(&standby, "SET recovery_min_apply_delay = '1h'").await;
            configure(primary, "SET synchronous_standby_names = '*'").await;
            state = "sync";
        }
        let replicates =
            format!("EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = '{state}')");
        wait_until(primary, &replicates).await;
        Self(standby)
    }

    /// Lets an asynchronous standby receive all commits so far, and no later ones.
    pub async fn fall_behind(&self, primary: &Server) {
        let end = texts(primary, "SELECT pg_current_wal_lsn()::text").await;
        let has_all = format!("pg_last_wal_replay_lsn() >= '{}'", end[0]);
        wait_until(&self.0, &has_all).await;
        self.disconnect().await;
    }

    /// Kills the primary, and moves the standby to its address. There, it is read-only until
    /// [`promote`].
    ///
    /// Afterwards, `primary` is the standby. Returns the old primary, which is down.
    pub async fn replace(mut self, primary: &mut Server) -> Server {
        primary.kill();
        self.disconnect().await;
        self.0.stop();
        primary.swap_addresses(&mut self.0);
        self.0.run().expect("the standby restarts");
        mem::replace(primary, self.0)
    }

    async fn disconnect(&self) {
        configure(&self.0, "SET primary_conninfo = ''").await;
        wait_until(&self.0, "NOT EXISTS (SELECT FROM pg_stat_wal_receiver)").await;
    }
}

/// Makes a standby the primary.
pub async fn promote(standby: &Server) {
    texts(standby, "SELECT pg_promote(wait => false)::text").await;
    wait_until(standby, "NOT pg_is_in_recovery()").await;
    // Its own standby would inherit the setting.
    configure(standby, "RESET recovery_min_apply_delay").await;
}

/// Waits until a disconnected, asynchronous standby has applied all commits that it has received.
pub(super) async fn wait_for_replay(standby: &Server) {
    let is_idle =
        "EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'RecoveryRetrieveRetryInterval')";
    wait_until(standby, is_idle).await;
}

/// Runs a statement on a new connection, and returns the first column of all rows.
pub(super) async fn texts(server: &Server, sql: &str) -> Vec<String> {
    let connection = PgConnection::connect(server.url()).await;
    let mut connection = connection.expect("the server accepts connections");
    let rows = sqlx::query_scalar(AssertSqlSafe(sql)).fetch_all(&mut connection);
    let rows = rows.await.expect(sql);
    connection.close().await.expect("the connection closes");
    rows
}

async fn configure(server: &Server, change: &str) {
    texts(server, &format!("ALTER SYSTEM {change}")).await;
    texts(server, "SELECT pg_reload_conf()::text").await;
}

async fn wait_until(server: &Server, condition: &str) {
    let sql = format!("SELECT 'met' WHERE {condition}");
    eventually!(!texts(server, &sql).await.is_empty(), "{condition}");
}
