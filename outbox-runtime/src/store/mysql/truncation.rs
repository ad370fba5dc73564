//! Without a strict `sql_mode`, the server changes a value that does not fit, and only warns. Such a write must fail.
//!
//! The mode stays as it is, because the user's SQL on the same connection can depend on it.

use std::sync::OnceLock;

use sqlx::Executor;
use sqlx::mysql::MySqlConnection;

use crate::store::SqlResult;
use crate::store::driver::row::decode;

/// The warnings about a `NULL`, a number or a text that does not fit. They name the column, but not the value.
const CHANGED_VALUE: [i64; 5] = [1048, 1263, 1264, 1265, 1406];
/// This one quotes the value.
const INCORRECT_VALUE: i64 = 1366;

/// What a connection does with a value that does not fit.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Truncation {
    Fails,
    Warns,
}

/// The modes at the first write. A joined transaction can come from another pool.
#[derive(Default)]
pub(super) struct Modes {
    own: OnceLock<Truncation>,
    joined: OnceLock<Truncation>,
}

impl Modes {
    pub(super) async fn read(
        &self,
        connection: &mut MySqlConnection,
        is_joined: bool,
    ) -> SqlResult<Truncation> {
        let known = if is_joined { &self.joined } else { &self.own };
        if let Some(known) = known.get() {
            return Ok(*known);
        }
        let is_strict = decode(
            &connection
                .fetch_one(include_str!("sql/server_strict.sql"))
                .await?,
        )?;
        Ok(*known.get_or_init(|| {
            if is_strict {
                Truncation::Fails
            } else {
                Truncation::Warns
            }
        }))
    }
}

impl Truncation {
    /// Fails if the last statement has changed a value. The caller must roll it back.
    pub(super) async fn check(self, connection: &mut MySqlConnection) -> SqlResult<()> {
        if self == Self::Fails {
            return Ok(());
        }
        for row in connection.fetch_all("SHOW WARNINGS").await? {
            let (level, code, message): (String, i64, String) = decode(&row)?;
            let reason = match code {
                // A strict mode accepts these too, such as a rounded decimal.
                _ if level == "Note" => continue,
                INCORRECT_VALUE => "wrong type or character set",
                _ if CHANGED_VALUE.contains(&code) => &message,
                _ => continue,
            };
            return Err(sqlx::Error::InvalidArgument(format!(
                "a value does not fit its column ({reason}); change the value or the column, and add STRICT_TRANS_TABLES \
                 to sql_mode"
            )));
        }
        Ok(())
    }
}
