//! What all commands share: the databases, the format of the output, and the confirmation of changes.

use std::io;

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::join_all;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::inspect::NameKind;
use outbox_runtime::operations::{Mode, Operations};
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::database::{DEFAULT_NAME, Database};
use crate::errors::explain;
use crate::names::{did_you_mean, warn_if_unknown};
use crate::output::{Report, Severity, Text, print_json, print_prompt};

#[derive(clap::Args)]
pub(crate) struct GlobalArgs {
    /// The database of a service; repeat it, or separate several by spaces or lines in the variable
    ///
    /// For example ordering=postgres://user@host/ordering, sqlite://shop.db, or libpq's host=db dbname=shop. Use the service's name. If its tables have
    /// a schema or a prefix, add the parameter outbox_schema or outbox_prefix to the URL.
    #[arg(
        short,
        long,
        global = true,
        help_heading = "Global options",
        value_name = "[NAME=]URL"
    )]
    #[arg(env = "OUTBOX_DATABASE", hide_env_values = true)]
    database: Vec<String>,
    /// Use only the database with this name
    #[arg(
        short,
        long,
        global = true,
        help_heading = "Global options",
        value_name = "NAME"
    )]
    service: Option<String>,
    /// Print JSON for scripts
    #[arg(long, global = true, help_heading = "Global options")]
    json: bool,
}

pub(crate) struct Session {
    databases: Vec<Database>,
    /// Those that `--service` does not select.
    pub(crate) others: Vec<Database>,
    pub(crate) json: bool,
}

/// The result or the error of each database.
#[derive(Serialize)]
pub(crate) struct PerDatabase<R> {
    databases: Vec<Outcome<R>>,
}

#[derive(Serialize)]
struct Outcome<R> {
    name: String,
    #[serde(skip)]
    shown_name: String,
    #[serde(flatten)]
    report: Option<R>,
    error: Option<String>,
}

impl Session {
    pub(crate) async fn new(args: GlobalArgs, own: Option<Operations>) -> Result<Self> {
        let mut databases: Vec<_> = own.map(Database::of_service).into_iter().collect();
        for database in args.database.iter().flat_map(|text| Database::parse(text)) {
            let name = &database.name;
            ensure!(
                databases.iter().all(|other| other.name != *name),
                "two databases have the name `{name}`; write NAME=URL with different names"
            );
            databases.push(database);
        }
        let mut session = Self {
            databases,
            others: Vec::new(),
            json: args.json,
        };
        if let Some(wanted) = args.service {
            let wanted = session.name_of(wanted).await;
            let names = session.names()?;
            let known = session.databases.iter().map(|one| one.name.as_str());
            let near = did_you_mean(&wanted, known);
            let all = std::mem::take(&mut session.databases).into_iter();
            (session.databases, session.others) = all.partition(|database| database.name == wanted);
            ensure!(
                !session.databases.is_empty(),
                "unknown service `{wanted}`; use one of {names}{near}"
            );
        }
        Ok(session)
    }

    /// Texts and alerts show the stored name of the database without a name, so `--service` accepts that too.
    async fn name_of(&self, wanted: String) -> String {
        let find = |name: &str| self.databases.iter().find(|one| one.name == name);
        match (find(&wanted), find(DEFAULT_NAME)) {
            (None, Some(unnamed))
                if unnamed.connect().await.is_ok() && unnamed.shown_name().await == wanted =>
            {
                DEFAULT_NAME.to_owned()
            }
            _ => wanted,
        }
    }

    pub(crate) fn databases(&self) -> Result<&[Database]> {
        ensure!(
            !self.databases.is_empty(),
            "no database; pass `--database NAME=URL`, or set OUTBOX_DATABASE"
        );
        Ok(&self.databases)
    }

    /// The outbox for a command that works on a single database.
    pub(crate) async fn one(&self) -> Result<Operations> {
        match self.databases()? {
            [database] => database.open().await,
            _ => bail!(
                "this command works on one database; pass `--service` with one of {}",
                self.names()?
            ),
        }
    }

    /// Runs an operation on all databases at the same time. One that fails does not stop the others.
    pub(crate) async fn each<'a, R, F>(
        &'a self,
        operation: impl Fn(&'a Database) -> F,
    ) -> Result<PerDatabase<R>>
    where
        F: Future<Output = Result<R>>,
    {
        let results = join_all(self.databases()?.iter().map(operation)).await;
        let names = join_all(self.databases.iter().map(Database::shown_name)).await;
        let outcomes = self.databases.iter().zip(results).zip(names).map(
            |((database, result), shown_name)| Outcome {
                shown_name,
                name: database.name.clone(),
                error: result.as_ref().err().map(explain),
                report: result.ok(),
            },
        );
        Ok(PerDatabase {
            databases: outcomes.collect(),
        })
    }

    /// Warns about names that the connected databases don't know. Call it if a filter has matched nothing.
    pub(crate) async fn warn_if_unknown(&self, names: &[(NameKind, Option<&str>)]) {
        let outboxes = Vec::from_iter(self.databases.iter().filter_map(Database::connected));
        warn_if_unknown(&outboxes, names).await;
    }

    pub(crate) fn print(&self, report: &impl Report) -> Result<Severity> {
        match self.json {
            true => print_json(report)?,
            false => text_of(report).print()?,
        }
        Ok(report.severity())
    }

    /// Runs a change as a dry run. After the confirmation, it applies the change and prints the result.
    pub(crate) async fn change<R, F>(
        &self,
        args: &ChangeArgs,
        change: impl Fn(Mode) -> F,
    ) -> Result<Severity>
    where
        R: Report,
        F: Future<Output = Result<R>>,
    {
        let dry_run = change(Mode::DryRun).await?;
        match self.confirm(args, &dry_run).await? {
            Some(note) => self.print(&change(Mode::Apply(note)).await?),
            None => Ok(dry_run.severity()),
        }
    }

    /// Shows the dry run of a change, and asks for confirmation. Returns `None` if only the dry run was requested.
    pub(crate) async fn confirm(
        &self,
        args: &ChangeArgs,
        dry_run: &impl Report,
    ) -> Result<Option<Note>> {
        if args.dry_run {
            return self.print(dry_run).map(|_| None);
        }
        let note = args.note()?;
        // The standard output has only the result.
        text_of(dry_run).print_to_stderr();
        if !args.yes {
            ask(&format!("Continue as {}?", note.operator())).await?;
        }
        Ok(Some(note))
    }

    fn names(&self) -> Result<String> {
        let names: Vec<_> = self
            .databases()?
            .iter()
            .map(|database| database.name.as_str())
            .collect();
        Ok(names.join(", "))
    }
}

/// Asks a question on the standard error. Fails unless the answer is yes.
pub(crate) async fn ask(question: &str) -> Result<()> {
    print_prompt(&format!("{question} [y/N]"));
    let answer = tokio::task::spawn_blocking(|| io::stdin().lines().next()).await?;
    let answer = answer
        .transpose()
        .context("can't read the answer")?
        .unwrap_or_default();
    ensure!(
        matches!(answer.trim().to_lowercase().as_str(), "y" | "yes"),
        "not confirmed, so nothing was changed; in a script, pass `--yes`"
    );
    Ok(())
}

impl<R> PerDatabase<R> {
    /// The names and the results of the databases that did not fail.
    pub(crate) fn reports(&self) -> impl Iterator<Item = (&str, &R)> {
        let outcomes = self.databases.iter();
        outcomes.filter_map(|outcome| Some((outcome.name.as_str(), outcome.report.as_ref()?)))
    }
}

fn text_of(report: &impl Report) -> Text {
    let mut text = Text::default();
    report.write(&mut text);
    text
}

impl<R: Report> Report for PerDatabase<R> {
    fn write(&self, text: &mut Text) {
        for outcome in &self.databases {
            if self.databases.len() > 1 {
                text.heading(format!("== {}", outcome.shown_name));
            }
            if let Some(report) = &outcome.report {
                report.write(text);
            }
            if let Some(error) = &outcome.error {
                text.verdict(Severity::Critical, format!("error: {error}"));
            }
        }
    }

    fn severity(&self) -> Severity {
        let reports = self.databases.iter().map(|outcome| outcome.report.as_ref());
        reports
            .map(|report| report.map_or(Severity::Critical, R::severity))
            .max()
            .unwrap_or_default()
    }
}
