use uuid::Uuid;

use crate::store::{Session, SqlResult, Store};

/// The operator's note on an action.
#[derive(Debug, Clone, Copy)]
pub struct NoteRow<'a> {
    /// The id of the run.
    pub run: Uuid,
    /// The operator's name.
    pub operator: &'a str,
    /// The reason.
    pub reason: &'a str,
}

impl Store {
    /// Writes an operator's note that is not about a single message. `consumer` can be empty.
    pub(crate) async fn add_note(
        &self,
        connection: &mut dyn Session,
        action: &str,
        consumer: &str,
        note: NoteRow<'_>,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .note_add
            .bind(note.run)
            .bind(action)
            .bind(consumer)
            .bind(note.operator)
            .bind(note.reason);
        query.run(connection).await
    }
}
