use std::env;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_test_support::{eventually, next_rng};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::postgres::PgPoolOptions;
use sqlx::sqlite::SqlitePoolOptions;

use crate::dead_letters::operators::{assert_nothing_is_half_done, fill_lanes};
use crate::dead_letters::stock::{DISCARDED, note};

/// Where the program's database is. Without it, the program is not to run.
const DATABASE: &str = "OUTBOX_DEAD_LETTERS_DATABASE";
const LANES: i64 = 400;
const MESSAGES: i64 = LANES * 10;

on_each_database!(
    #[slow]
    an_operators_program_that_is_killed_leaves_nothing_half_done
);

/// The program of the test here, which starts this binary with this test alone.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    let url = env::var(DATABASE).unwrap();
    #[cfg(feature = "mysql")]
    if url.starts_with("mysql") {
        let pool = sqlx::MySqlPool::connect(&url).await.unwrap();
        return discard(Outbox::new("cli", pool)).await;
    }
    if url.starts_with("postgres") {
        let pool = PgPoolOptions::new().connect(&url).await.unwrap();
        discard(Outbox::new("cli", pool)).await;
    } else {
        let pool = SqlitePoolOptions::new().connect(&url).await.unwrap();
        discard(Outbox::new("cli", pool)).await;
    }
}

async fn discard<DB: Backend>(outbox: Outbox<DB>) {
    let all = ParkedFilter::new().parked();
    let run = outbox.dead_letters().discard(all, note()).chunk_size(10);
    run.finish().await.unwrap();
}

/// The program in a process of its own, which never outlives the test.
struct Program(Child);

impl Drop for Program {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn start(url: &str) -> Program {
    let child = Command::new(env::current_exe().unwrap())
        .args(["--ignored", "--exact", "dead_letters::kills::child_process"])
        .env(DATABASE, url)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .spawn();
    Program(child.unwrap())
}

async fn an_operators_program_that_is_killed_leaves_nothing_half_done<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fill_lanes(&fixture, LANES).await;
    let mut killed_midway = 0;
    let mut dice = next_rng();
    for _ in 0..5 {
        let before = fixture.number(DISCARDED).await;
        let program = start(&fixture.url);
        eventually!(
            fixture.number(DISCARDED).await != before,
            "the program begins"
        );
        tokio::time::sleep(Duration::from_micros(dice.u64(0..10_000))).await;
        drop(program);
        assert_nothing_is_half_done(&fixture, MESSAGES).await;
        let after = fixture.number(DISCARDED).await;
        killed_midway += usize::from(after < MESSAGES);
        if after == MESSAGES {
            break;
        }
    }
    assert!(killed_midway > 0, "every program was faster than its end");
    discard(fixture.outbox.clone()).await;
    assert_eq!(fixture.number(DISCARDED).await, MESSAGES);
    assert_nothing_is_half_done(&fixture, MESSAGES).await;
    println!("killed {killed_midway} times midway");
}
