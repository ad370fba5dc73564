//! Text for people and JSON for scripts. All output passes this module, which hides passwords and escapes invisible
//! characters.

mod json;
mod payload;
mod table;
mod text;

use std::fmt::Display;
use std::io::{self, IsTerminal, Write};
use std::time::Duration;

use anyhow::Result;
use console::Term;
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use outbox_runtime::inspect::Finding;
pub(crate) use outbox_runtime::inspect::text::{count, duration, time};
use outbox_runtime::inspect::text::{hide_passwords, visible};
use serde::Serialize;

pub(crate) use self::payload::{payload_fields, with_payload};
pub(crate) use self::text::Text;

/// The width of a terminal that reports none.
const DEFAULT_WIDTH: usize = 80;
/// `--show-payload` prints these fields as they are stored.
const PAYLOAD_FIELDS: [&str; 3] = ["payload", "headers", "state"];

/// How a command ends. The number is the exit code.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Severity {
    #[default]
    Ok = 0,
    Warning = 1,
    Critical = 2,
}

impl Severity {
    pub(crate) fn of(findings: &[Finding]) -> Self {
        match findings.iter().map(|finding| finding.is_critical).max() {
            None => Self::Ok,
            Some(false) => Self::Warning,
            Some(true) => Self::Critical,
        }
    }
}

/// A result of a command. Its `Serialize` is the JSON for scripts.
pub(crate) trait Report: Serialize {
    fn write(&self, text: &mut Text);

    fn severity(&self) -> Severity {
        Severity::Ok
    }
}

/// The text without passwords and invisible characters.
pub(crate) fn safe(text: &str) -> String {
    visible(&hide_passwords(text)).into_owned()
}

fn safe_field(name: &str, value: &str) -> String {
    match PAYLOAD_FIELDS.contains(&name) {
        true => visible(value).into_owned(),
        false => safe(value),
    }
}

/// The room for a table. A pipe or a file has no limit.
fn width_of(stream: &Term) -> usize {
    match stream.size_checked() {
        Some((_, columns)) => columns.into(),
        None if stream.is_term() => DEFAULT_WIDTH,
        None => usize::MAX,
    }
}

/// Prints one line of JSON.
pub(crate) fn print_json(value: &impl Serialize) -> Result<()> {
    print(&json::line(value)?)
}

/// Prints trusted text. A closed pipe, as after `| head`, is not an error.
pub(crate) fn print(text: &str) -> Result<()> {
    match anstream::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}

/// Prints a round of `--watch`. On a terminal, text replaces the last round. Returns `false` if the pipe is closed.
pub(crate) fn redraw(report: &impl Report, json: bool) -> Result<bool> {
    let round = if json {
        json::line(report)?
    } else {
        let mut text = Text::default();
        report.write(&mut text);
        text.line("");
        if io::stdout().is_terminal() {
            io::stdout().write_all(b"\x1b[H\x1b[J")?;
        }
        text.render(&Term::stdout())
    };
    match anstream::stdout().write_all(round.as_bytes()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error.into()),
        result => Ok(result.is_ok()),
    }
}

pub(crate) fn print_error(error: &str) {
    let mut text = Text::default();
    text.verdict(Severity::Critical, format!("error: {error}"));
    text.print_to_stderr();
}

/// Prints a warning about the input. The standard output has only the result.
pub(crate) fn warn(warning: impl Display) {
    let mut text = Text::default();
    text.verdict(Severity::Warning, format!("warning: {warning}"));
    text.print_to_stderr();
}

/// Prints a question on the standard error, without a line break.
pub(crate) fn print_prompt(question: &str) {
    let mut text = Text::default();
    text.line(question);
    anstream::eprint!("{} ", text.render(&Term::stderr()).trim_end());
}

/// A progress bar on a terminal, or a counter if the total is unknown. It disappears when it is dropped.
pub(crate) fn progress(doing: &'static str, total: Option<u64>) -> ProgressBar {
    let (bar, template) = match total {
        Some(total) => (
            ProgressBar::new(total),
            "{msg} {wide_bar} {human_pos}/{human_len} ({eta})",
        ),
        None => (
            ProgressBar::no_length(),
            "{msg} {spinner} {human_pos} ({elapsed})",
        ),
    };
    if let Ok(style) = ProgressStyle::with_template(template) {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_millis(100));
    bar.with_message(doing)
        .with_finish(ProgressFinish::AndClear)
}

pub(crate) fn or_dash(value: Option<impl Display>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}
