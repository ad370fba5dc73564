use std::fmt;

use serde::{Deserialize, Serialize};

/// One problem of a process. A lease stores its JSON for other releases, so a field can be added, but never changed.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct HealthReason {
    /// The code of its critical finding in `outbox status`. Without one, it is a warning.
    pub(crate) critical_code: Option<String>,
    /// The code of that warning, by which a tool finds its page. Default: `degraded`.
    pub(crate) warning_code: Option<String>,
    pub(crate) problem: String,
    /// `None` if only the log can show what to do.
    pub(crate) remedy: Option<String>,
}

impl HealthReason {
    pub(crate) fn new(problem: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            remedy: Some(remedy.into()),
            ..problem.into().into()
        }
    }
}

/// A problem without a remedy.
impl From<String> for HealthReason {
    fn from(problem: String) -> Self {
        Self {
            problem,
            ..Self::default()
        }
    }
}

impl From<&str> for HealthReason {
    fn from(problem: &str) -> Self {
        problem.to_owned().into()
    }
}

impl fmt::Display for HealthReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.remedy {
            Some(remedy) => write!(f, "{}; {remedy}", self.problem),
            None => f.write_str(&self.problem),
        }
    }
}
