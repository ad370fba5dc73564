use std::env;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use outbox_runtime::Outbox;
use outbox_runtime::dead_letters::{ParkedFilter, ParkedState};
use outbox_test_support::{eventually, next_rng};
use outbox_tests::Fixture;
use sqlx::postgres::PgPoolOptions;
use sqlx::sqlite::SqlitePoolOptions;

use crate::proof::shop::{self, LOAD, ShopDb};
use crate::proof::writers::{Load, open_accounts};

/// The URL of the database for [`child_process`].
const DATABASE: &str = "OUTBOX_PROOF_DATABASE";
/// The number of writers in [`child_process`].
const WRITERS: &str = "OUTBOX_PROOF_WRITERS";
/// From this number of unhandled deposits on, a process has one writer. Writers start at once, but handlers wait for
/// the leases of the killed process, so the backlog grows with each kill.
const LARGE_BACKLOG: i64 = 400;
const KILLS: usize = 20;
/// Minimum number of kills while writers, relay and handlers were all active, even on a slow
/// machine.
const MIN_KILLS_AT_WORK: usize = 3;
const MAX_KILLS: usize = 100;

outbox_tests::on_each_database!(
    #[slow]
    a_process_that_is_killed_at_random_loses_and_repeats_nothing
);

/// The process that the test starts and kills: runs writers, relay, broker and handlers.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    let url = env::var(DATABASE).unwrap();
    #[cfg(feature = "mysql")]
    if url.starts_with("mysql") {
        let pool = sqlx::mysql::MySqlPoolOptions::new()
            .max_connections(20)
            .connect(&url)
            .await
            .unwrap();
        return run(Outbox::new("test", pool)).await;
    }
    if url.starts_with("postgres") {
        let pool = PgPoolOptions::new().max_connections(20).connect(&url);
        run(Outbox::new("test", pool.await.unwrap())).await;
    } else {
        let pool = SqlitePoolOptions::new().max_connections(8).connect(&url);
        run(Outbox::new("test", pool.await.unwrap())).await;
    }
}

async fn run<DB: ShopDb>(outbox: Outbox<DB>) {
    let _app = shop::start_app(&outbox).await;
    let writers = env::var(WRITERS).unwrap().parse().unwrap();
    if writers > 0 {
        Load { writers, ..LOAD }.run(&outbox, &mut next_rng()).await;
    }
    std::future::pending().await
}

/// A child process, which is killed when dropped.
struct Program(Child);

impl Program {
    /// Kills the process with SIGKILL.
    fn kill(mut self) {
        let ended = self.0.try_wait().unwrap();
        assert!(
            ended.is_none(),
            "the process exited unexpectedly: {ended:?}"
        );
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn start(url: &str, writers: usize) -> Program {
    let mut command = Command::new(env::current_exe().unwrap());
    command
        .args(["--ignored", "--exact", "proof::kills::child_process"])
        .env(DATABASE, url)
        .env(WRITERS, writers.to_string())
        .env(outbox_test_support::SEED, next_rng().u64(..).to_string())
        .stdin(Stdio::null())
        .stdout(Stdio::null());
    Program(command.spawn().unwrap())
}

async fn a_process_that_is_killed_at_random_loses_and_repeats_nothing<DB: ShopDb>(
    fixture: Fixture<DB>,
) {
    let mut rng = outbox_test_support::rng();
    open_accounts(&fixture.outbox, LOAD.accounts).await;
    shop::create_tables(&fixture.outbox).await;
    let (mut kills, mut killed_at_work) = (0, 0);
    while kills < KILLS || (killed_at_work < MIN_KILLS_AT_WORK && kills < MAX_KILLS) {
        kills += 1;
        let before = shop::effects(&fixture).await;
        let have_all_worked = |(deposits, mirrored, audited)| {
            deposits > before.0 && mirrored > before.1 && audited > before.2
        };
        let is_behind = before.0 - before.2 >= LARGE_BACKLOG;
        let program = start(&fixture.url, if is_behind { 1 } else { LOAD.writers });
        if kills > KILLS {
            // On a busy machine, the start alone takes longer than the random time.
            eventually!(have_all_worked(shop::effects(&fixture).await));
        }
        tokio::time::sleep(Duration::from_millis(rng.u64(100..1500))).await;
        program.kill();
        let (deposits, mirrored, audited) = shop::effects(&fixture).await;
        let worked = have_all_worked((deposits, mirrored, audited));
        killed_at_work += usize::from(worked && audited < deposits);
    }
    assert!(
        killed_at_work >= MIN_KILLS_AT_WORK,
        "{killed_at_work} of {kills}"
    );
    let program = start(&fixture.url, 0);
    tokio::select! {
        () = shop::wait_for_all_effects(&fixture) => {}
        () = requeue_crashed(&fixture) => {}
    }
    program.kill();
    shop::assert_exact_effects(&fixture).await;
    let (deposits, ..) = shop::effects(&fixture).await;
    println!("{deposits} events, {killed_at_work} of {kills} kills while all tasks were active");
}

/// Requeues dead letters, and never returns. On a slow machine, five kills in a row can interrupt the same message.
async fn requeue_crashed<DB: ShopDb>(fixture: &Fixture<DB>) {
    loop {
        tokio::time::sleep(Duration::from_millis(500)).await;
        let dead = "SELECT last_cause FROM outbox_parked WHERE state = 'dead'";
        for cause in fixture.texts(dead).await {
            println!("a dead letter: {cause}");
            assert!(cause.contains("the process crashed again and again"));
            let dead = ParkedFilter::new().states([ParkedState::Dead]);
            fixture.requeue(dead).await;
        }
    }
}
