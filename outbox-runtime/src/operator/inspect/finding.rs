use serde::Serialize;

use crate::health::HealthReason;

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

    /// Creates the finding for a reason in the health of `processes`.
    pub(super) fn of_health(reason: &HealthReason, processes: &str) -> Self {
        let problem = &reason.problem;
        let (problem, remedy) = match &reason.remedy {
            Some(remedy) => (
                format!("{problem} (reported by {processes})"),
                remedy.clone(),
            ),
            None => (problem.clone(), format!("read the log of {processes}")),
        };
        match &reason.critical_code {
            Some(code) => Self::critical(code, problem, remedy),
            None => Self::warning(
                reason.warning_code.as_deref().unwrap_or("degraded"),
                problem,
                remedy,
            ),
        }
    }
}
