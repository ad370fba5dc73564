mod backlog;
#[cfg(feature = "all-sections")]
mod brokers;
mod check;
mod children;
mod commit;
mod compile;
#[cfg(feature = "all-sections")]
mod console;
#[cfg(feature = "all-sections")]
mod database;
pub(crate) mod delay;
mod edit_loop;
mod end_to_end;
#[cfg(feature = "all-sections")]
mod failover;
#[cfg(feature = "all-sections")]
mod features;
mod groups;
#[cfg(feature = "all-sections")]
mod growth;
mod idle;
mod import;
mod inbox;
mod late;
mod latency;
mod mails;
pub(crate) mod memory;
#[cfg(feature = "all-sections")]
mod mysql;
mod own_sql;
mod peers;
mod queues;
mod relay;
mod saga;
mod slices;
#[cfg(feature = "all-sections")]
mod sqlite;
mod storage;
#[cfg(feature = "all-sections")]
mod wal;

use anyhow::{Result, bail};
use futures_util::future::LocalBoxFuture;

use crate::measure::{Bench, Comparison};

/// Comparisons that share their preparation.
pub(crate) struct Section {
    pub(crate) name: &'static str,
    pub(crate) about: &'static str,
    pub(crate) run: fn(&Bench) -> LocalBoxFuture<'_, Result<Vec<Comparison>>>,
}

macro_rules! sections {
    ($($(#[$condition:meta])? $name:literal, $about:literal, $run:path;)+) => {
        &[$($(#[$condition])? Section { name: $name, about: $about, run: |bench| Box::pin($run(bench)) }),+]
    };
}

const ALL: &[Section] = sections! {
    "commit", "change aggregates and store their events", commit::run;
    "once", "commit with the key and the answer of a request", commit::once;
    "children", "change and load aggregates with children", children::run;
    "check", "check all stored aggregates of a type", check::run;
    "wakeup", "the cost of waking the relay", commit::wakeup;
    "relay", "publish a backlog", relay::run;
    "import", "publish an import that the statistics lack", import::run;
    "instances", "four relays and one", relay::instances;
    "snapshot", "publish while an old snapshot is held", relay::snapshot;
    "latency", "from a commit to its publication", latency::run;
    #[cfg(feature = "all-sections")]
    "wal", "rows of a trigger, with and without log tailing", wal::run;
    #[cfg(feature = "all-sections")]
    "memory", "the memory of a relay and of a reader", memory::run;
    "inbox", "handle messages and duplicates", inbox::run;
    "groups", "handlers that load and save, with and without `grouped`", groups::run;
    "own-sql", "handlers with their own SQL or a changed child, beside workers by hand", own_sql::run;
    "slices", "slices beside other consumers", slices::run;
    "storage", "the bytes of an event that is stored and handled", storage::run;
    "mails", "external calls, beside job queues", mails::run;
    "queues", "a job beside the backlog of another customer, and a limit in all workers", queues::run;
    "backlog", "the delay of events beside the backlog of another consumer", backlog::run;
    "late", "ten consumers with a backlog each, beside one", late::run;
    "delay", "from a plain commit to the handler in another process", delay::run;
    "idle", "the statements of an instance without events", idle::run;
    "saga", "the steps of sagas", saga::run;
    #[cfg(feature = "all-sections")]
    "console", "the pages of the web console on large tables", console::run;
    #[cfg(feature = "all-sections")]
    "sqlite", "commit, publish and handle on SQLite", sqlite::run;
    #[cfg(feature = "all-sections")]
    "mysql", "commit, publish and handle on MySQL or MariaDB", mysql::run;
    #[cfg(feature = "all-sections")]
    "publish", "publish a backlog to brokers", brokers::publish;
    #[cfg(feature = "all-sections")]
    "consume", "receive from brokers", brokers::consume;
    #[cfg(feature = "all-sections")]
    "end-to-end", "from the outbox through brokers to the committed effect", end_to_end::run;
    #[cfg(feature = "all-sections")]
    "database", "the same with only the database, and the cost of readers", database::run;
    "peers", "the same without a broker, beside other crates", peers::run;
    #[cfg(feature = "all-sections")]
    "growth", "ten times the backlog, aggregates, consumers and inbox rows", growth::sizes;
    #[cfg(feature = "all-sections")]
    "scale-out", "2, 4 and 8 instances with handlers that wait", growth::instances;
    #[cfg(feature = "all-sections")]
    "features-postgres", "each feature at ten times its size", features::run::<sqlx::Postgres>;
    #[cfg(feature = "all-sections")]
    "features-mysql", "the same on MySQL or MariaDB", features::run::<sqlx::MySql>;
    #[cfg(feature = "all-sections")]
    "features-sqlite", "the same on SQLite", features::run::<sqlx::Sqlite>;
    "compile", "check a crate that uses the attributes", compile::run;
    "edit-loop", "build a service after one changed line", edit_loop::run;
    #[cfg(feature = "all-sections")]
    "failover", "the delay of events while a Kafka node is killed", failover::run;
};

/// The sections with these names; all of them without names.
pub(crate) fn select(names: &[String]) -> Result<Vec<&'static Section>> {
    let is_known = |name: &String| ALL.iter().any(|section| section.name == name);
    if let Some(unknown) = names.iter().find(|name| !is_known(name)) {
        let known: Vec<_> = ALL.iter().map(|section| section.name).collect();
        bail!(
            "unknown section `{unknown}`; use one of {}",
            known.join(", ")
        );
    }
    let is_selected = |name| names.is_empty() || names.iter().any(|selected| selected == name);
    Ok(ALL
        .iter()
        .filter(|section| is_selected(section.name))
        .collect())
}
