use serde::Serialize;

use crate::coordination::incidents::RELAY_STOPPED;

/// The words with which a remedy begins after a semicolon.
const IMPERATIVES: &str = "add change check clear create deploy enable end fix give grant increase install list make \
                           raise reduce remove restart run set start turn upgrade use ALTER CREATE GRANT SELECT";

/// A problem with its remedy.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Finding {
    /// Whether the whole service is affected. Otherwise, it is a warning.
    pub is_critical: bool,
    /// The kind of problem, such as `dead_letters`. It is stable, unlike the texts.
    pub code: String,
    /// What is wrong.
    pub problem: String,
    /// What to do.
    pub remedy: String,
}

impl Finding {
    /// Creates a warning.
    pub fn warning(code: &str, problem: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            is_critical: false,
            code: code.to_owned(),
            problem: problem.into(),
            remedy: remedy.into(),
        }
    }

    /// Creates a critical finding.
    pub fn critical(code: &str, problem: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            is_critical: true,
            ..Self::warning(code, problem, remedy)
        }
    }

    /// Creates the finding for a reason in the health of `processes`. The reason can end with its remedy.
    pub(super) fn of_health(reason: &str, processes: &str) -> Self {
        let with_remedy = reason.match_indices("; ").find_map(|(at, _)| {
            let (problem, remedy) = (reason.get(..at)?, reason.get(at + 2..)?);
            let word = remedy.split(' ').next()?;
            let is_remedy = IMPERATIVES.split(' ').any(|verb| verb == word);
            is_remedy.then(|| {
                (
                    format!("{problem} (reported by {processes})"),
                    remedy.to_owned(),
                )
            })
        });
        let (problem, remedy) = with_remedy
            .unwrap_or_else(|| (reason.to_owned(), format!("read the log of {processes}")));
        match reason.contains(RELAY_STOPPED) {
            true => Self::critical("relay_stopped", problem, remedy),
            false => Self::warning("degraded", problem, remedy),
        }
    }
}
