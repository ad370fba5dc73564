use std::fmt;
use std::path::PathBuf;

/// The contracts test failed.
///
/// `Debug` prints the same text as `Display`, so that a test can return the error.
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum ContractError {
    /// The events break a rule. No file was written.
    #[error("the event contracts are broken:{}", lines(.0))]
    Broken(Vec<Violation>),
    /// No rule is broken, but these files are missing or lack a compatible change.
    #[error(
        "the contract files are missing or outdated; run this test with `OUTBOX_CONTRACTS=write`, and commit:{}",
        lines(.0.iter().map(|path| path.display()))
    )]
    Outdated(Vec<PathBuf>),
    /// A file can't be read or written, or is invalid.
    #[error("`{}` {problem}", .path.display())]
    #[non_exhaustive]
    File {
        /// The file or the folder.
        path: PathBuf,
        /// What is wrong, and what to do.
        problem: String,
    },
    /// The test or `OUTBOX_CONTRACTS` is invalid.
    #[error("{0}")]
    Setup(String),
    /// The service differs from its [`Description`](crate::Description) in a dangerous way. No file was written.
    #[error(
        "the service has dangerous changes:{}\nIf you mean a change, add its `accept` to the `Description`, and run \
         this test with `OUTBOX_CONTRACTS=write`.",
        lines(.0)
    )]
    Dangerous(Vec<DangerousChange>),
}

impl fmt::Debug for ContractError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

fn lines(items: impl IntoIterator<Item = impl fmt::Display>) -> String {
    items
        .into_iter()
        .map(|item| format!("\n- {item}"))
        .collect()
}

/// A rule of the contracts test.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Rule {
    /// This release decodes the payloads of older releases.
    OldData,
    /// Decoding and encoding keeps each field and value.
    NoLoss,
    /// Older releases decode the payloads of this release.
    NoWidening,
    /// Each file in `consumers/` accepts the published events.
    Consumers,
    /// The test names each event of the program, with a schema that describes it.
    Complete,
}

/// A broken rule, with its remedy.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Violation {
    /// The rule.
    pub rule: Rule,
    /// The event's name.
    pub event: String,
    /// The event's version.
    pub version: u32,
    /// The path of the field, such as `lines[..].sku`. Empty for the whole payload.
    pub field: String,
    /// What is wrong.
    pub problem: String,
    /// What to do.
    pub remedy: String,
}

impl Violation {
    pub(crate) fn new(
        rule: Rule,
        (event, version): (&str, u32),
        problem: impl Into<String>,
        remedy: impl Into<String>,
    ) -> Self {
        Self {
            rule,
            event: event.to_owned(),
            version,
            field: String::new(),
            problem: problem.into(),
            remedy: remedy.into(),
        }
    }

    pub(crate) fn at(self, field: String) -> Self {
        Self { field, ..self }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let field = match self.field.as_str() {
            "" => String::new(),
            field => format!(", field `{field}`"),
        };
        let first = format!("{} v{}{field}: {}", self.event, self.version, self.problem);
        write!(f, "{}\n  -> {}", escape(&first), escape(&self.remedy))
    }
}

/// A change that can repeat or lose an effect, or that leaves stored data unusable.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct DangerousChange {
    /// The id for [`Description::accept`](crate::Description::accept).
    pub id: String,
    /// What has changed.
    pub change: String,
    /// What can happen after a deployment.
    pub consequence: String,
    /// What to do.
    pub remedy: String,
}

impl fmt::Display for DangerousChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}\n  {}", escape(&self.change), self.consequence)?;
        writeln!(f, "  -> {}", escape(&self.remedy))?;
        write!(f, "  .accept({:?}, \"<why it is safe>\")", self.id)
    }
}

/// Names can come from the files of other services, and must not control the terminal.
pub(crate) fn escape(text: &str) -> String {
    let escape = |c: char| match c.is_control() {
        true => c.escape_default().to_string(),
        false => c.to_string(),
    };
    text.chars().map(escape).collect()
}
