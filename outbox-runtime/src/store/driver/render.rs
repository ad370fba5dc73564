/// The tables and other objects of an outbox. SQL files contain these names without schema and prefix.
pub(in crate::store) const OBJECTS: [&str; 59] = [
    "outbox_migration",
    "outbox_lease",
    "outbox_lease_ended",
    "outbox_message",
    "outbox_scheduled",
    "outbox_recurring",
    "inbox_delay",
    "inbox_source",
    "outbox_broker",
    "outbox_tenancy",
    "outbox_unannounced",
    "outbox_release",
    "outbox_retention",
    "outbox_shard",
    "outbox_slot",
    "outbox_counter",
    "outbox_journal",
    "outbox_incident",
    "outbox_routing",
    "outbox_request",
    "outbox_start",
    "outbox_subscription",
    "outbox_require_primary",
    "outbox_require_log",
    "outbox_hides_rows",
    "inbox_message",
    "inbox_attempt",
    "inbox_call",
    "inbox_rate",
    "inbox_rate_turn",
    "inbox_place",
    "outbox_job",
    "inbox_running",
    "inbox_failure",
    "inbox_cancellation",
    "inbox_handler",
    "inbox_saga",
    "inbox_sequence",
    "inbox_group",
    "inbox_consumer",
    "inbox_partition",
    "inbox_retention",
    "inbox_retention_mark",
    "outbox_parked",
    "outbox_parked_lane",
    "outbox_parked_message",
    "outbox_parked_attempt",
    "outbox_operator_note",
    "outbox_message_archive",
    "outbox_journal_archive",
    "inbox_message_archive",
    "outbox_discarded_archive",
    "outbox_operator_note_archive",
    // Tables of format 1. An upgraded database has views with the first three names.
    "inbox_parked",
    "inbox_parked_attempt",
    "outbox_discarded",
    "outbox_relay",
    "outbox_cleaner",
    "inbox_member",
];

/// The indexes. `CREATE INDEX` does not allow a schema before their names.
const INDEXES: [&str; 43] = [
    "outbox_job_owner",
    "outbox_job_open",
    "outbox_job_closed",
    "outbox_parked_lane_queue",
    "inbox_cancellation_until",
    "outbox_message_business_key",
    "outbox_scheduled_due",
    "outbox_scheduled_business_key",
    "outbox_message_correlation",
    "outbox_message_occurred",
    "outbox_scheduled_correlation",
    "outbox_recurring_due",
    "outbox_recurring_invalid",
    "outbox_request_claimed_at",
    "inbox_message_id",
    "inbox_message_processed_at",
    "inbox_call_unsettled",
    "inbox_call_finished",
    "inbox_saga_due",
    "inbox_saga_running",
    "inbox_saga_status",
    "inbox_saga_ended",
    "outbox_parked_lane_name",
    "outbox_parked_lane_due",
    "outbox_parked_lane_program",
    "outbox_parked_message_lane",
    "outbox_parked_message_log",
    "outbox_parked_message_once",
    "outbox_parked_message_key",
    "outbox_parked_message_call",
    "outbox_parked_message_id",
    "outbox_parked_message_discarded",
    "outbox_parked_lane_dead",
    "outbox_parked_lane_retrying",
    "outbox_parked_lane_cause",
    "outbox_parked_lane_cause_count",
    "outbox_parked_message_consumer",
    "outbox_parked_message_type",
    "outbox_parked_message_aggregate",
    "outbox_parked_message_correlation",
    "outbox_parked_attempt_of",
    "outbox_operator_note_run",
    "outbox_operator_note_message",
];

/// Maximum length of the prefix. PostgreSQL limits names to 63 bytes.
const MAX_PREFIX_BYTES: usize = 30;
const MAX_SCHEMA_BYTES: usize = 63;

/// The schema and the prefix of an outbox's tables. With them, several services can share one database.
///
/// ```
/// use outbox_runtime::Names;
///
/// let names = Names::new(Some("shop"), "billing_")?;
/// let sql = names.render("SELECT count(*) FROM outbox_message");
/// assert_eq!(sql, r#"SELECT count(*) FROM "shop"."billing_outbox_message""#);
/// # Ok::<(), outbox_runtime::NamesError>(())
/// ```
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Names {
    schema: Option<String>,
    prefix: String,
}

/// An invalid schema or prefix.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "invalid {what} {value:?}; use 1 to {limit} of the characters a-z, A-Z, 0-9 and _, and don't \
     start with a digit"
)]
pub struct NamesError {
    what: &'static str,
    value: String,
    limit: usize,
}

impl Names {
    /// Creates names with this schema and prefix.
    ///
    /// # Errors
    /// [`NamesError`] if one of them is not a plain identifier.
    pub fn new(schema: Option<&str>, prefix: &str) -> Result<Self, NamesError> {
        if let Some(schema) = schema {
            check("schema", schema, MAX_SCHEMA_BYTES)?;
        }
        if !prefix.is_empty() {
            check("prefix", prefix, MAX_PREFIX_BYTES)?;
        }
        Ok(Self {
            schema: schema.map(str::to_owned),
            prefix: prefix.to_owned(),
        })
    }

    /// The schema. `None` for the default schema of the connection.
    pub fn schema(&self) -> Option<&str> {
        self.schema.as_deref()
    }

    /// The prefix of all table names.
    pub fn prefix(&self) -> &str {
        &self.prefix
    }

    /// Adds the schema and the prefix to the names of the outbox's objects in SQL.
    ///
    /// Quoted strings, quoted identifiers and comments are not changed.
    pub fn render(&self, sql: &str) -> String {
        self.render_quoted('"', sql)
    }

    /// Like [`render`](Self::render), with the quotes of a dialect.
    pub(in crate::store) fn render_quoted(&self, quote: char, sql: &str) -> String {
        if *self == Self::default() {
            return sql.to_owned();
        }
        let mut rendered = String::with_capacity(sql.len() + 256);
        for token in tokens(sql) {
            // Without optimization, a search in the lists for each token would slow down each start.
            let can_be_name = token.starts_with("outbox_") || token.starts_with("inbox_");
            if can_be_name && OBJECTS.contains(&token) {
                rendered.push_str(&self.qualified_quoted(quote, token));
            } else if can_be_name && INDEXES.contains(&token) {
                rendered.push_str(&format!("{quote}{}{token}{quote}", self.prefix));
            } else {
                rendered.push_str(token);
            }
        }
        rendered
    }

    /// The quoted name of an object with its schema, for `to_regclass`.
    pub fn qualified(&self, object: &str) -> String {
        self.qualified_quoted('"', object)
    }

    pub(in crate::store) fn qualified_quoted(&self, quote: char, object: &str) -> String {
        let name = format!("{quote}{}{object}{quote}", self.prefix);
        match &self.schema {
            Some(schema) => format!("{quote}{schema}{quote}.{name}"),
            None => name,
        }
    }
}

fn check(what: &'static str, value: &str, limit: usize) -> Result<(), NamesError> {
    let plain = value.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let starts_well = value.starts_with(|c: char| !c.is_ascii_digit());
    if plain && starts_well && value.len() <= limit {
        return Ok(());
    }
    Err(NamesError {
        what,
        value: value.to_owned(),
        limit,
    })
}

/// Splits SQL into words, quoted parts, comments and single other characters.
fn tokens(sql: &str) -> impl Iterator<Item = &str> {
    let mut rest = sql;
    std::iter::from_fn(move || {
        let first = rest.chars().next()?;
        let is_word = |c: char| c.is_alphanumeric() || c == '_';
        let length = match first {
            '\'' | '"' => {
                let closing = rest.match_indices(first).nth(1);
                closing.map_or(rest.len(), |(at, _)| at + 1)
            }
            '-' if rest.starts_with("--") => rest.find('\n').unwrap_or(rest.len()),
            c if is_word(c) => rest.find(|c| !is_word(c)).unwrap_or(rest.len()),
            c => c.len_utf8(),
        };
        let (token, tail) = rest.split_at(length);
        rest = tail;
        Some(token)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schema_and_prefix_are_added_outside_of_quotes_and_comments() {
        let names = Names::new(Some("shop"), "b_").unwrap();
        assert_eq!(
            names.render("INSERT INTO outbox_message -- outbox_message\n VALUES ('outbox_message', \"outbox_message\")"),
            "INSERT INTO \"shop\".\"b_outbox_message\" -- outbox_message\n VALUES ('outbox_message', \"outbox_message\")",
        );
        assert_eq!(
            names.render(
                "CREATE INDEX outbox_message_business_key ON outbox_message (business_key)"
            ),
            "CREATE INDEX \"b_outbox_message_business_key\" ON \"shop\".\"b_outbox_message\" (business_key)",
        );
    }

    #[test]
    fn each_listed_name_gets_the_prefix() {
        let names = Names::new(None, "x_").unwrap();
        for name in OBJECTS.iter().chain(&INDEXES) {
            assert_eq!(names.render(name), format!("\"x_{name}\""));
        }
    }

    #[test]
    fn plain_names_change_nothing() {
        let sql = "SELECT 'é' FROM outbox_shard";
        assert_eq!(Names::default().render(sql), sql);
        let prefixed = Names::new(None, "x_").unwrap();
        assert_eq!(prefixed.render(sql), "SELECT 'é' FROM \"x_outbox_shard\"");
    }

    #[test]
    fn invalid_names_are_refused() {
        for bad in ["a b", "1x", "a\"b", "", "é", &"x".repeat(64)] {
            assert!(Names::new(Some(bad), "").is_err(), "{bad}");
        }
        assert!(Names::new(None, "a;b").is_err());
    }
}
