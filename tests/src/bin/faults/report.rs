//! The output: one JSON value per line.

use std::env;
use std::io::Write;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use outbox_tests::faults::{NotExercised, Progress, RunResult, Settings};
use serde::Serialize;

use crate::commands::Options;

/// The name of the harness's own broker.
pub(crate) const HARNESS: &str = "harness";
/// Minimum interval between two lines with the progress of a run.
const PRINT_INTERVAL: Duration = Duration::from_millis(200);

#[derive(Debug, Serialize)]
#[serde(tag = "line", rename_all = "snake_case")]
pub(crate) enum Line<'a> {
    /// The total number of runs.
    Runs {
        runs: usize,
    },
    Begin {
        #[serde(flatten)]
        cell: &'a CellName,
        messages: u32,
        seed: u64,
    },
    Progress {
        messages: i64,
        effects: i64,
    },
    End {
        #[serde(flatten)]
        cell: &'a CellName,
        seed: u64,
        clean: bool,
        #[serde(flatten)]
        result: &'a RunResult,
    },
    NotExercised {
        #[serde(flatten)]
        cell: &'a CellName,
        why: &'a str,
    },
}

#[derive(Debug, Clone, Serialize)]
pub(crate) struct CellName {
    pub(crate) fault: String,
    pub(crate) database: &'static str,
    /// [`HARNESS`] or the name of a real broker.
    pub(crate) broker: &'static str,
}

pub(crate) struct CellRun {
    cell: CellName,
    pub(crate) settings: Settings,
    last_printed: Mutex<Instant>,
}

impl CellRun {
    pub(crate) fn new(cell: CellName, messages: u32, options: &Options) -> Self {
        let seed = options.seed.unwrap_or_else(outbox_test_support::seed);
        let run = Self {
            cell,
            settings: Settings {
                program: env::current_exe().expect("the program has a path"),
                messages,
                seed,
                sabotage: options.sabotage,
            },
            last_printed: Mutex::new(Instant::now()),
        };
        print(&Line::Begin {
            cell: &run.cell,
            messages,
            seed,
        });
        run
    }

    pub(crate) fn progress(&self, progress: Progress) {
        let mut last_printed = self.last_printed.lock().expect("the lock is not poisoned");
        if last_printed.elapsed() > PRINT_INTERVAL {
            *last_printed = Instant::now();
            print(&Line::Progress {
                messages: progress.messages,
                effects: progress.effects,
            });
        }
    }

    /// Prints the result; returns whether all guarantees were kept.
    pub(crate) fn finish(&self, ended: Result<RunResult, NotExercised>) -> bool {
        match ended {
            Ok(result) => {
                print(&Line::End {
                    cell: &self.cell,
                    seed: self.settings.seed,
                    clean: result.is_clean(),
                    result: &result,
                });
                result.is_clean()
            }
            Err(why) => {
                print(&Line::NotExercised {
                    cell: &self.cell,
                    why: &why.to_string(),
                });
                true
            }
        }
    }
}

pub(crate) fn print(line: &Line<'_>) {
    let mut line = serde_json::to_vec(line).expect("the line is serializable");
    line.push(b'\n');
    let mut output = std::io::stdout().lock();
    // The reader may have closed the pipe.
    let _ = output.write_all(&line).and_then(|()| output.flush());
}
