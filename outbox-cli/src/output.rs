//! Text for people and JSON for scripts. Values from messages never reach the terminal with control characters.

use std::fmt::{Display, Write as _};
use std::io::{self, IsTerminal, Write};
use std::time::Duration;

use anstyle::{AnsiColor, Style};
use anyhow::Result;
use comfy_table::{Table, presets};
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use outbox_runtime::inspect::Finding;
use serde::Serialize;
use time::{OffsetDateTime, UtcOffset};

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

/// Output for people. All methods escape their arguments. Colours are removed unless it is printed to a terminal.
#[derive(Default)]
pub(crate) struct Text(String);

impl Text {
    pub(crate) fn line(&mut self, line: impl Display) {
        self.styled(Style::new(), line);
    }

    pub(crate) fn heading(&mut self, title: impl Display) {
        if !self.0.is_empty() {
            self.0.push('\n');
        }
        self.styled(Style::new().bold(), title);
    }

    /// A line in green, yellow or red.
    pub(crate) fn verdict(&mut self, severity: Severity, line: impl Display) {
        let colour = match severity {
            Severity::Ok => AnsiColor::Green,
            Severity::Warning => AnsiColor::Yellow,
            Severity::Critical => AnsiColor::Red,
        };
        self.styled(colour.on_default(), line);
    }

    /// Prints each problem with its remedy. Without problems, it prints "OK".
    pub(crate) fn findings(&mut self, findings: &[Finding]) {
        if findings.is_empty() {
            self.verdict(Severity::Ok, "OK: no problems found");
        }
        for finding in findings {
            let (severity, label) = match finding.is_critical {
                true => (Severity::Critical, "CRITICAL"),
                false => (Severity::Warning, "WARNING"),
            };
            self.verdict(severity, format!("{label}: {}", finding.problem));
            self.line(format!("  -> {}", finding.remedy));
        }
    }

    /// Names and their values, one pair in each line.
    pub(crate) fn fields<'a>(&mut self, fields: impl IntoIterator<Item = (&'a str, String)>) {
        let rows = fields
            .into_iter()
            .map(|(name, value)| [format!("{name}:"), value]);
        for line in align(rows) {
            self.line(line);
        }
    }

    /// A table, or "none" if it has no rows.
    pub(crate) fn table<const N: usize>(
        &mut self,
        header: [&str; N],
        rows: impl IntoIterator<Item = [String; N]>,
    ) {
        let lines = align([header.map(str::to_uppercase)].into_iter().chain(rows));
        match lines.as_slice() {
            [] | [_] => self.line("none"),
            [header, rows @ ..] => {
                self.styled(Style::new().dimmed(), header);
                rows.iter().for_each(|row| self.line(row));
            }
        }
    }

    pub(crate) fn print(&self) -> Result<()> {
        print(&self.0)
    }

    pub(crate) fn print_to_stderr(&self) {
        anstream::eprint!("{}", self.0);
    }

    fn styled(&mut self, style: Style, line: impl Display) {
        // Writing to a `String` never fails.
        let _ = writeln!(self.0, "{style}{}{style:#}", escape(&line.to_string()));
    }
}

fn align<const N: usize>(rows: impl Iterator<Item = [String; N]>) -> Vec<String> {
    let mut table = Table::new();
    table
        .load_style(presets::NOTHING)
        .add_rows(rows.map(|row| row.map(|cell| escape(&cell))));
    for column in table.column_iter_mut() {
        column.set_padding((0, 2));
    }
    table
        .lines()
        .map(|line| line.trim_end().to_owned())
        .collect()
}

/// Replaces control characters and those that change the direction of text by their escapes in JSON.
fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}') {
            true => escaped.push_str(&format!("\\u{:04x}", u32::from(c))),
            false => escaped.push(c),
        }
    }
    escaped
}

/// Prints one line of JSON.
pub(crate) fn print_json(value: &impl Serialize) -> Result<()> {
    print(&(escape(&serde_json::to_string(value)?) + "\n"))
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
    let mut text = Text::default();
    if json {
        text.line(serde_json::to_string(report)?);
    } else {
        report.write(&mut text);
        text.line("");
        if io::stdout().is_terminal() {
            io::stdout().write_all(b"\x1b[H\x1b[J")?;
        }
    }
    match anstream::stdout().write_all(text.0.as_bytes()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error.into()),
        result => Ok(result.is_ok()),
    }
}

pub(crate) fn print_error(error: &str) {
    let mut text = Text::default();
    text.verdict(Severity::Critical, format!("error: {error}"));
    text.print_to_stderr();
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

/// A time in UTC, as `--since` accepts it.
pub(crate) fn time(at: OffsetDateTime) -> String {
    let at = at.checked_to_offset(UtcOffset::UTC).unwrap_or(at);
    format!(
        "{}T{:02}:{:02}:{:02}Z",
        at.date(),
        at.hour(),
        at.minute(),
        at.second()
    )
}

/// A duration with at most two units, such as "3h 20m".
pub(crate) fn duration(duration: Duration) -> String {
    match duration.as_secs() {
        0 => format!("{}ms", duration.as_millis()),
        s @ ..60 => format!("{s}s"),
        s @ ..3_600 => format!("{}m {}s", s / 60, s % 60),
        s @ ..86_400 => format!("{}h {}m", s / 3_600, s / 60 % 60),
        s => format!("{}d {}h", s / 86_400, s / 3_600 % 24),
    }
}

/// A number that was counted up to `ceiling`, such as "10,000+".
pub(crate) fn count(number: u64, ceiling: u64) -> String {
    let more = if number >= ceiling { "+" } else { "" };
    format!("{}{more}", indicatif::HumanCount(number))
}

pub(crate) fn or_dash(value: Option<impl Display>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}
