use std::fmt::{Display, Write as _};

use anstyle::{AnsiColor, Style};
use anyhow::Result;
use console::Term;
use outbox_runtime::inspect::Finding;

use super::{Severity, safe, safe_field, table, width_of};

/// Output for people.
///
/// All methods escape invisible characters and hide passwords. On a terminal, the text has colours.
#[derive(Default)]
pub(crate) struct Text(Vec<Block>);

enum Block {
    Line(Style, String),
    Fields(Vec<(String, String)>),
    Table(Vec<String>, Vec<Vec<String>>),
}

impl Text {
    pub(crate) fn line(&mut self, line: impl Display) {
        self.styled(Style::new(), line);
    }

    pub(crate) fn heading(&mut self, title: impl Display) {
        if !self.0.is_empty() {
            self.line("");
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
        let fields = fields.into_iter();
        let fields = fields.map(|(name, value)| (safe(name), safe_field(name, &value)));
        self.0.push(Block::Fields(fields.collect()));
    }

    /// A table, or "none" if it has no rows. The columns that don't fit the terminal appear below each row.
    pub(crate) fn table<const N: usize>(
        &mut self,
        header: [&str; N],
        rows: impl IntoIterator<Item = [String; N]>,
    ) {
        let rows = Vec::from_iter(
            rows.into_iter()
                .map(|row| row.map(|cell| safe(&cell)).into()),
        );
        match rows.is_empty() {
            true => self.line("none"),
            false => self.0.push(Block::Table(header.map(safe).into(), rows)),
        }
    }

    /// Like [`table`](Self::table), but leaves out the column `optional` if no row has a value in it.
    pub(crate) fn table_with_optional<const N: usize>(
        &mut self,
        optional: &str,
        header: [&str; N],
        rows: impl IntoIterator<Item = [String; N]>,
    ) {
        self.table(header, rows);
        if let Some(Block::Table(header, rows)) = self.0.last_mut()
            && let Some(column) = header.iter().position(|name| name == optional)
            && rows
                .iter()
                .all(|row| row.get(column).is_some_and(String::is_empty))
        {
            for row in rows.iter_mut().chain([header]) {
                row.remove(column);
            }
        }
    }

    pub(crate) fn print(&self) -> Result<()> {
        super::print(&self.render(&Term::stdout()))
    }

    pub(crate) fn print_to_stderr(&self) {
        anstream::eprint!("{}", self.render(&Term::stderr()));
    }

    pub(super) fn render(&self, stream: &Term) -> String {
        let mut text = String::new();
        let mut add = |style: Style, line: &str| {
            // Writing to a `String` never fails.
            let _ = writeln!(text, "{style}{line}{style:#}");
        };
        for block in &self.0 {
            match block {
                Block::Line(style, line) => add(*style, line),
                Block::Fields(fields) => {
                    for line in table::fields(fields, "") {
                        add(Style::new(), &line);
                    }
                }
                Block::Table(header, rows) => {
                    let (header, rows) = table::table(header, rows, width_of(stream));
                    add(Style::new().dimmed(), &header);
                    for row in rows {
                        add(Style::new(), &row);
                    }
                }
            }
        }
        text
    }

    fn styled(&mut self, style: Style, line: impl Display) {
        self.0.push(Block::Line(style, safe(&line.to_string())));
    }
}
