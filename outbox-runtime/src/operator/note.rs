use uuid::Uuid;

use super::inspect::text::hide_passwords;
use crate::operator::operations::OperationError;
use crate::store::NoteRow;

/// Maximum length of the operator's name, in bytes.
const OPERATOR_BYTES: usize = 200;
/// Maximum length of the reason, in bytes.
const REASON_BYTES: usize = 2_000;

/// The operator and the reason of a change.
///
/// It is stored in `outbox_operator_note` with the change, for example for each requeued message.
///
/// ```
/// use outbox_runtime::dead_letters::Note;
///
/// let note = Note::new("ada", "the card service is back, see incident 4711")?;
/// assert_eq!(note.operator(), "ada");
/// assert!(Note::new("ada", "  ").is_err());
/// # Ok::<(), outbox_runtime::operations::OperationError>(())
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    operator: String,
    reason: String,
    run: Option<Uuid>,
}

impl Note {
    /// Creates a note. Spaces at the start and the end of both texts are removed, and passwords are
    /// [hidden](hide_passwords).
    ///
    /// # Errors
    /// [`OperationError`] if `operator` does not have 1 to 200 bytes, if `reason` does not have 1 to 2,000 bytes, or if one
    /// of them contains a control character or a line break.
    pub fn new(operator: &str, reason: &str) -> Result<Self, OperationError> {
        Ok(Self {
            operator: check("the operator", operator, OPERATOR_BYTES)?,
            reason: check("the reason", reason, REASON_BYTES)?,
            run: None,
        })
    }

    /// Sets the id of the change in the audit. Default: a new one.
    ///
    /// A tool that can get a request twice, as after a double click, chooses the id with its dry run, and checks
    /// [`has_run`](crate::operations::Operations::has_run) before the change.
    #[must_use]
    pub const fn with_run(mut self, run: Uuid) -> Self {
        self.run = Some(run);
        self
    }

    /// The name of the operator.
    pub fn operator(&self) -> &str {
        &self.operator
    }

    /// The reason.
    pub fn reason(&self) -> &str {
        &self.reason
    }

    /// The note as it is stored for a run.
    pub(super) fn row(&self, run: Uuid) -> NoteRow<'_> {
        NoteRow {
            run: self.run.unwrap_or(run),
            operator: &self.operator,
            reason: &self.reason,
        }
    }
}

fn check(what: &'static str, text: &str, most: usize) -> Result<String, OperationError> {
    let hidden = hide_passwords(text.trim());
    let text = &*hidden;
    // `char::is_control` does not include Unicode's line and paragraph separators.
    let breaks_the_line = |c: char| c.is_control() || matches!(c, '\u{2028}' | '\u{2029}');
    let problem = match text.len() {
        0 => "must not be empty".to_owned(),
        _ if text.chars().any(breaks_the_line) => {
            "must not contain control characters or line breaks".to_owned()
        }
        bytes if bytes > most => format!("must have at most {most} bytes, got {bytes}"),
        _ => return Ok(text.to_owned()),
    };
    Err(OperationError::Invalid(format!(
        "{what} of the note {problem}"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_parts_are_required_and_bounded() {
        let note = Note::new(" ada ", &"é".repeat(1_000)).unwrap();
        assert_eq!((note.operator(), note.reason().len()), ("ada", 2_000));
        for (operator, reason) in [
            ("", "x"),
            ("x", ""),
            ("x", "\u{a0}"),
            ("x", "a\nb"),
            ("x", "a\u{2028}b"),
            ("a\u{2029}b", "x"),
            ("a\0b", "x"),
            (&*"a".repeat(201), "x"),
            ("x", &*"a".repeat(2_001)),
        ] {
            assert!(
                Note::new(operator, reason).is_err(),
                "{operator:?} {reason:?}"
            );
        }
    }
}
