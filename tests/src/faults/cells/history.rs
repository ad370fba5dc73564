//! Failover and restore: the database is replaced while the workers run.
//!
//! Each event that the new database has must be handled once. The table `lost_commit` lists what it
//! lacks, for the counts. That comes from a comparison of both databases, not from the runtime.

use std::collections::{BTreeMap, BTreeSet};

use outbox_runtime::dead_letters::Note;
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_servers::Server;
use outbox_test_support::eventually;

use crate::faults::standby::{self, Replication, Standby};
use crate::faults::{FaultDb, FaultRun};

/// Minimum number of ids that are published but lost. A standby's sequence is up to 32 ids ahead.
const LOST_IDS: i64 = 100;
/// Minimum number of effects before and after each step.
const EFFECTS: i64 = 40;

const LAST_ID: &str = "SELECT coalesce(max(id), 0) FROM outbox_message";
const POSITION: &str = "SELECT max(position) FROM outbox_shard";
const INCIDENTS: &str = "SELECT count(*) FROM outbox_incident WHERE detected_at IS NOT NULL";

/// The primary is killed. Its address leads to the standby, which is promoted a moment later.
pub(super) async fn failover<DB: FaultDb>(
    run: &mut FaultRun<'_, DB>,
    replication: Replication,
    instances: u8,
) {
    start(run, instances).await;
    while run.problems.is_empty() && !run.is_done().await {
        #[cfg(feature = "mysql")]
        if server(run).kind() == outbox_servers::Kind::MySql {
            fail_over_to_replica(run, replication).await;
            continue;
        }
        let standby = Standby::start(server(run), replication).await;
        match replication {
            Replication::Synchronous => fail_over_with_all_commits(run, standby).await,
            Replication::Asynchronous => fail_over_and_lose_commits(run, standby).await,
        }
    }
    finish(run).await;
}

/// An older backup replaces all tables. The workers keep their connections.
pub(super) async fn restore<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    start(run, 3).await;
    while run.problems.is_empty() && !run.is_done().await {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let backup = folder.path().join("backup");
        DB::back_up(&run.env, &backup).await;
        let position = wait_for_commits_to_lose(run).await;
        let (old, new) = DB::restore(&run.env, &backup, &Contents::query::<DB>()).await;
        recover(run, &Contents::new(&old), &Contents::new(&new), position).await;
    }
    finish(run).await;
}

async fn start<DB: FaultDb>(run: &mut FaultRun<'_, DB>, instances: u8) {
    run.min_faults = run.min_faults.div_ceil(3);
    let mut plan = run.plan();
    // A statement times out after a third of the lease, and its connection is replaced. With the short lease for killed
    // workers, a busy machine would only reconnect, and store no position.
    plan.lease *= 10;
    for _ in 0..instances {
        run.start_worker(plan.clone());
    }
    let relays = "SELECT count(*) FROM outbox_lease WHERE role = 'relay'";
    run.wait_for_number(relays, instances.into()).await;
    wait_for_more_effects(run).await;
}

async fn finish<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.finish().await;
    // An instance can notice lost commits after the operator has accepted them.
    let unexpected =
        "SELECT kind || ': ' || detail FROM outbox_incident WHERE detected_at IS NOT NULL
        AND (kind <> 'lost_commits' OR NOT EXISTS (SELECT 1 FROM lost_commit))";
    let incidents = run.env.fixture.texts(unexpected).await;
    run.problems.extend(incidents);
}

async fn fail_over_with_all_commits<DB: FaultDb>(run: &mut FaultRun<'_, DB>, standby: Standby) {
    wait_for_more_effects(run).await;
    drop(standby.replace(server(run)).await);
    promote_later(run).await;
    wait_for_more_effects(run).await;
    run.faults_injected += 1;
}

async fn fail_over_and_lose_commits<DB: FaultDb>(run: &mut FaultRun<'_, DB>, standby: Standby) {
    standby.fall_behind(server(run)).await;
    let position = wait_for_commits_to_lose(run).await;
    let mut old_primary = standby.replace(server(run)).await;
    let query = Contents::query::<DB>();
    standby::wait_for_replay(server(run)).await;
    let new = standby::texts(server(run), &query).await;
    // No worker knows its new address.
    old_primary.run().expect("the old primary restarts");
    let old = standby::texts(&old_primary, &query).await;
    drop(old_primary);
    promote_later(run).await;
    recover(run, &Contents::new(&old), &Contents::new(&new), position).await;
}

/// On MySQL, the failover without lost commits is a planned one: the primary becomes read-only first.
#[cfg(feature = "mysql")]
async fn fail_over_to_replica<DB: FaultDb>(run: &mut FaultRun<'_, DB>, replication: Replication) {
    use crate::faults::replica;

    // Each new replica applies the whole log. If the writers went on, a slower machine would have a longer one.
    let pause_or_resume = "UPDATE control SET most_behind = -most_behind";
    run.run_sql(pause_or_resume).await;
    let mut other = replica::start(server(run)).await;
    replica::catch_up(&other, server(run)).await;
    run.run_sql(pause_or_resume).await;
    wait_for_more_effects(run).await;
    if replication == Replication::Synchronous {
        replica::texts(server(run), "SET GLOBAL read_only = ON").await;
    }
    replica::catch_up(&other, server(run)).await;
    replica::texts(&other, "STOP REPLICA").await;
    let position = match replication {
        Replication::Synchronous => None,
        Replication::Asynchronous => Some(wait_for_commits_to_lose(run).await),
    };
    server(run).swap_addresses(&mut other);
    std::mem::swap(server(run), &mut other);
    let query = format!(
        "USE {}; {}",
        replica::DATABASE,
        DB::translate(&Contents::query::<DB>())
    );
    let contents = async |server: &mut Server| {
        server.run().expect("the server restarts");
        Contents::new(&replica::texts(server, &query).await)
    };
    // No worker knows the new address of the old primary.
    let (new, old) = (contents(server(run)).await, contents(&mut other).await);
    drop(other);
    run.sleep_between(300, 1200).await;
    replica::promote(server(run)).await;
    match position {
        Some(position) => recover(run, &old, &new, position).await,
        None => {
            wait_for_more_effects(run).await;
            run.faults_injected += 1;
        }
    }
}

/// Promotes the standby after the workers had time to connect to it.
async fn promote_later<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.sleep_between(300, 1200).await;
    standby::promote(server(run)).await;
}

/// Waits until more events are committed, published and handled. Returns a position that was reached.
async fn wait_for_commits_to_lose<DB: FaultDb>(run: &mut FaultRun<'_, DB>) -> i64 {
    let last_id = run.wait_for_number(LAST_ID, 0).await;
    wait_for_more_effects(run).await;
    run.wait_for_number(POSITION, last_id + LOST_IDS).await
}

async fn wait_for_more_effects<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    let effects = "SELECT count(*) FROM effect";
    let before = run.wait_for_number(effects, 0).await;
    run.wait_for_number(effects, before + EFFECTS).await;
}

/// Records the lost commits and repairs those of handlers. The fault counts only if new events get
/// the ids of lost ones up to `position`.
async fn recover<DB: FaultDb>(
    run: &mut FaultRun<'_, DB>,
    old: &Contents,
    new: &Contents,
    position: i64,
) {
    let lost_events = &old.message_ids() - &new.message_ids();
    let lost_effects = &(&old.received - &new.received) & &new.message_ids();
    for (kind, message_ids) in [("event", &lost_events), ("effect", &lost_effects)] {
        let rows = message_ids.iter().map(|id| format!("('{kind}', '{id}')"));
        let rows = Vec::from_iter(rows).join(", ");
        if !rows.is_empty() {
            let insert = format!("INSERT INTO lost_commit VALUES {rows} ON CONFLICT DO NOTHING");
            run.run_sql(&insert).await;
        }
    }
    // Until the repair, lost effects count as backlog, which would stop the writers.
    let more = lost_effects.len();
    run.run_sql(&format!(
        "UPDATE control SET most_behind = most_behind + {more}"
    ))
    .await;
    run.wait_for_number(LAST_ID, position).await;
    let now = Contents::new(&run.env.fixture.texts(&Contents::query::<DB>()).await);
    let is_reused = |(id, message_id): &(&i64, &String)| {
        let other = now.events.get(id);
        other.is_some_and(|other| other != *message_id)
    };
    let reused = old.events.range(..=position).filter(is_reused).count();
    let republished = repair(run, new, &lost_effects).await;
    run.faults_injected += u64::from(reused > 0);
    run.remark = format!(
        "the last time: {} events lost, {reused} published ids used again, {republished} events republished",
        lost_events.len()
    );
}

/// Does what an operator does after the incident `lost_commits`, but only for events whose effect was
/// lost. Returns their number.
async fn repair<DB: FaultDb>(
    run: &mut FaultRun<'_, DB>,
    new: &Contents,
    lost_effects: &BTreeSet<String>,
) -> usize {
    // No incident is needed if the relay or the broker repeats all of them.
    let is_noticed = format!(
        "SELECT count(*) WHERE ({INCIDENTS} AND kind = 'lost_commits') > 0 OR NOT EXISTS (
            SELECT 1 FROM lost_commit
            WHERE kind = 'effect' AND message_id NOT IN (SELECT message_id FROM effect))"
    );
    run.wait_for_number(&is_noticed, 1).await;
    let fixture = &run.env.fixture;
    if fixture.number(INCIDENTS).await == 0 {
        return 0;
    }
    let handled = fixture.texts("SELECT message_id FROM effect").await;
    let missing = lost_effects - &BTreeSet::from_iter(handled);
    let note = Note::new("test", "the database has lost commits").expect("a valid note");
    for (&id, _) in new.events.iter().filter(|(_, id)| missing.contains(*id)) {
        for (consumer, event_type) in [
            ("faults.ledger", "account.deposited"),
            ("faults.audit", "ledger.entered"),
        ] {
            let republish = || {
                let all = fixture.outbox.republish(consumer);
                let all = all.of_other_service("faults").event_types([event_type]);
                all.positions(id..=id).finish(&note)
            };
            // On SQLite, the workers can hold the write lock for longer than the busy timeout.
            eventually!(republish().await.is_ok(), "{:?}", republish().await);
        }
    }
    let operations = fixture.outbox.operations();
    let accept = || {
        operations.resolve_incident(
            IncidentKind::LostCommits,
            Resolution::Accept,
            Mode::Apply(note.clone()),
        )
    };
    eventually!(accept().await.is_ok(), "{:?}", accept().await);
    missing.len()
}

fn server<'a, DB: FaultDb>(run: &'a mut FaultRun<'_, DB>) -> &'a mut Server {
    run.env.server.as_mut().expect("the run has its own server")
}

/// What a database has at one moment.
#[derive(Default)]
struct Contents {
    /// The message id for each id of the outbox.
    events: BTreeMap<i64, String>,
    /// The messages that a consumer has handled or parked.
    received: BTreeSet<String>,
}

impl Contents {
    fn query<DB: FaultDb>() -> String {
        let message_id = DB::MESSAGE_ID;
        format!(
            "SELECT CAST(id AS TEXT) || ' ' || {message_id} FROM outbox_message
             UNION ALL SELECT message_id FROM effect
             UNION ALL SELECT {message_id} FROM outbox_parked_message WHERE consumer <> '@relay'"
        )
    }

    /// Parses the rows of [`query`](Self::query).
    fn new(rows: &[String]) -> Self {
        let mut contents = Self::default();
        for row in rows {
            if let Some((id, message_id)) = row.split_once(' ') {
                let id = id.parse().expect("an id");
                contents.events.insert(id, message_id.to_owned());
            } else {
                contents.received.insert(row.clone());
            }
        }
        contents
    }

    fn message_ids(&self) -> BTreeSet<String> {
        self.events.values().cloned().collect()
    }
}
