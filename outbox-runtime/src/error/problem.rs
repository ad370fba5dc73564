//! Problems that prevent the program from starting.

use std::fmt;

/// A problem that prevents the program from starting.
///
/// All problems are reported together.
///
/// [`AppError`](crate::AppError) has an example.
#[derive(Clone, PartialEq, Eq)]
pub struct Problem {
    location: Option<(&'static str, u32)>,
    message: String,
}

impl Problem {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self {
            location: None,
            message: message.into(),
        }
    }

    pub(crate) fn at(file: &'static str, line: u32, message: impl Into<String>) -> Self {
        Self {
            location: Some((file, line)),
            message: message.into(),
        }
    }

    /// The file and line of the handler, event or aggregate; `None` for a problem of the whole program.
    pub const fn location(&self) -> Option<(&'static str, u32)> {
        self.location
    }

    /// The problem and its solution.
    pub fn message(&self) -> &str {
        &self.message
    }
}

/// Prints `file:line: message`.
impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some((file, line)) = self.location {
            write!(f, "{file}:{line}: ")?;
        }
        f.write_str(&self.message)
    }
}

/// The same as [`Display`](fmt::Display): Rust prints an error that `main` returns with `Debug`.
impl fmt::Debug for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Formats the problems as a heading and one line each.
pub(crate) fn list(problems: &[Problem]) -> String {
    let mut text = match problems.len() {
        1 => "the program can't start because of 1 problem:".to_owned(),
        n => format!("the program can't start because of {n} problems:"),
    };
    for problem in problems {
        text.push_str(&format!("\n  {problem}"));
    }
    text
}
