//! Explains an empty result that a misspelt name has caused.

use outbox_runtime::inspect::text::nearest;
use outbox_runtime::inspect::{KnownNames, NameKind};
use outbox_runtime::operations::Operations;

use crate::errors::in_time;
use crate::output::warn;

/// The end of an error about an unknown name; empty if no known name is near.
pub(crate) fn did_you_mean<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    match nearest(name, known).as_slice() {
        [] => String::new(),
        near => format!("; did you mean `{}`?", near.join("` or `")),
    }
}

/// Prints a warning for each name that none of the outboxes knows. The result and the exit code stay the same.
pub(crate) async fn warn_if_unknown(outboxes: &[Operations], names: &[(NameKind, Option<&str>)]) {
    if outboxes.is_empty() || names.iter().all(|(_, name)| name.is_none()) {
        return;
    }
    let mut known = KnownNames::default();
    for outbox in outboxes {
        // The command reports a database that fails.
        let Ok(names) = in_time(outbox.known_names()).await else {
            return;
        };
        known.merge(names);
    }
    for &(kind, name) in names {
        if let Some(problem) = name.and_then(|name| known.explain(kind, name)) {
            warn(problem);
        }
    }
}
