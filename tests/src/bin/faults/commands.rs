use std::process::ExitCode;
use std::time::Duration;

use outbox_tests::faults::{FaultDb, Sabotage, soak as run_soak};
use serde::Deserialize;
use sqlx::{Postgres, Sqlite};

use crate::cells::{Brokers, Cell};
use crate::report::{CellName, CellRun, HARNESS, Line, print};

/// The options of a command, which `cargo xtask` passes as JSON.
#[derive(Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Options {
    /// Selects cells whose id contains one of these texts. Default: all.
    pub(crate) only: Vec<String>,
    pub(crate) database: Option<String>,
    pub(crate) messages: Option<u32>,
    pub(crate) minutes: f64,
    pub(crate) seed: Option<u64>,
    pub(crate) sabotage: Option<Sabotage>,
    /// Only lists the cells.
    pub(crate) list: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            only: Vec::new(),
            database: None,
            messages: None,
            minutes: 10.0,
            seed: None,
            sabotage: None,
            list: false,
        }
    }
}

/// Runs the selected cells. Fails if a guarantee was not kept.
pub(crate) async fn matrix(options: &str) -> ExitCode {
    let options: Options = match serde_json::from_str(options) {
        Ok(options) => options,
        Err(error) => return usage_error(&error.to_string()),
    };
    let mut cells = Cell::all();
    let ids: Vec<_> = cells.iter().map(Cell::id).collect();
    let is_unknown = |only: &&String| !ids.iter().any(|id| id.contains(only.as_str()));
    if let Some(unknown) = options.only.iter().find(is_unknown) {
        return usage_error(&format!(
            "unknown cell `{unknown}`; use one of {}",
            ids.join(", ")
        ));
    }
    cells.retain(|cell| cell.is_wanted(&options));
    if options.list {
        cells.iter().for_each(|cell| println!("{}", cell.id()));
        return ExitCode::SUCCESS;
    }
    if cells.is_empty() {
        return usage_error("no selected cell uses this database; use sqlite, postgres or mysql");
    }
    print(&Line::Runs { runs: cells.len() });
    let (mut clean, mut brokers) = (true, Brokers::default());
    for cell in cells {
        clean &= cell.run(&options, &mut brokers).await;
    }
    exit_code(clean)
}

/// Runs random faults on each database.
pub(crate) async fn soak(options: &str) -> ExitCode {
    let options: Options = match serde_json::from_str(options) {
        Ok(options) => options,
        Err(error) => return usage_error(&error.to_string()),
    };
    let on = |key: &str| options.database.as_deref().is_none_or(|one| one == key);
    let runs = usize::from(on(Sqlite::CLI_NAME))
        + usize::from(on(Postgres::CLI_NAME))
        + usize::from(cfg!(feature = "mysql") && on("mysql"));
    let Ok(duration) = Duration::try_from_secs_f64(options.minutes * 60.0) else {
        return usage_error("`minutes` must be greater than 0");
    };
    print(&Line::Runs { runs });
    let mut clean = true;
    if on(Sqlite::CLI_NAME) {
        clean &= soak_database::<Sqlite>(duration, &options).await;
    }
    if on(Postgres::CLI_NAME) {
        clean &= soak_database::<Postgres>(duration, &options).await;
    }
    #[cfg(feature = "mysql")]
    if on(sqlx::MySql::CLI_NAME) {
        clean &= soak_database::<sqlx::MySql>(duration, &options).await;
    }
    exit_code(clean)
}

async fn soak_database<DB: FaultDb>(duration: Duration, options: &Options) -> bool {
    let cell = CellName {
        fault: "soak".to_owned(),
        database: DB::CLI_NAME,
        broker: HARNESS,
    };
    let run = CellRun::new(cell, options.messages.unwrap_or(1), options);
    let on_progress = |progress| run.progress(progress);
    let ended = run_soak::<DB>(run.settings.clone(), duration, &on_progress).await;
    run.finish(ended)
}

fn usage_error(why: &str) -> ExitCode {
    eprintln!("{why}");
    ExitCode::from(2)
}

fn exit_code(clean: bool) -> ExitCode {
    match clean {
        true => ExitCode::SUCCESS,
        false => ExitCode::FAILURE,
    }
}
