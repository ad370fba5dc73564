//! The keys and answers of `begin_once`. The answer is written with the batch of the commit.

use uuid::Uuid;

use crate::store::{Session, SqlResult, Store};

/// What identifies a request in the database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RequestRow {
    /// The hash of the operation, the caller and the key.
    pub(crate) id: Uuid,
    /// The hash of these and the body.
    pub(crate) fingerprint: Uuid,
    pub(crate) operation: &'static str,
}

/// The answer to a request whose key is reserved.
pub(crate) struct AnswerRow {
    pub(crate) request: RequestRow,
    pub(crate) json: String,
}

/// Requests.
impl Store {
    /// Inserts a request without an answer. Returns `false` if it exists or is being inserted; the caller must then roll
    /// back.
    pub(crate) async fn reserve_request(
        &self,
        connection: &mut dyn Session,
        request: RequestRow,
    ) -> SqlResult<bool> {
        let query = self
            .sql
            .request_reserve
            .bind(request.id)
            .bind(request.fingerprint)
            .bind(request.operation);
        query.has_rows(connection).await
    }

    /// The fingerprint and the answer of a request.
    pub(crate) async fn read_request(
        &self,
        connection: &mut dyn Session,
        id: Uuid,
    ) -> SqlResult<Option<(Uuid, String)>> {
        let query = self.sql.request_read.bind(id);
        query.optional(connection).await
    }
}
