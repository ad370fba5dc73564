//! The program is killed 50 times at random moments and restarted. At the end, all checks must succeed.

use outbox_test_support::rng;
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use crate::support::{PostgresDatabase, SqliteFile, balanced, program};

const KILLS: u32 = 50;

#[test]
fn fifty_kills_on_sqlite() {
    let mut rng = rng();
    let mut kills = 0;
    while kills < KILLS {
        let file = SqliteFile::new();
        kills += kill_until_finished(&file.url(), KILLS - kills, &mut rng);
        balanced(&mut program(&file.url()));
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn fifty_kills_on_postgres() {
    let mut rng = rng();
    let mut kills = 0;
    while kills < KILLS {
        let database = PostgresDatabase::new().await;
        kills += kill_until_finished(&database.url(), KILLS - kills, &mut rng);
        balanced(&mut program(&database.url()));
        database.drop().await;
    }
}

/// Starts and kills the program on one database, up to `max` times. It stops early if a run finishes before its kill,
/// because there is no work left. Returns the number of kills.
fn kill_until_finished(url: &str, max: u32, rng: &mut fastrand::Rng) -> u32 {
    for kills in 0..max {
        let moment = Duration::from_millis(rng.u64(10..2000));
        let mut child = program(url)
            .args(["--relay-restarts", "2"])
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        if ends_within(&mut child, moment) {
            eprintln!("a run finished after {kills} kills");
            return kills;
        }
        child.kill().unwrap();
        child.wait().unwrap();
    }
    max
}

fn ends_within(child: &mut Child, moment: Duration) -> bool {
    let start = Instant::now();
    while start.elapsed() < moment {
        if let Some(status) = child.try_wait().unwrap() {
            assert_eq!(
                status.code(),
                Some(0),
                "the checks of a complete run must succeed"
            );
            return true;
        }
        std::thread::sleep(Duration::from_millis(2));
    }
    false
}
