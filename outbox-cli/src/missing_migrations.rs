//! The note of `status` and `check` about migrations without which the tables work. It changes no exit code.

use outbox_runtime::Migration;
use outbox_runtime::inspect::text::option;
use outbox_runtime::operations::Operations;
use serde::Serialize;

use crate::errors::in_time;
use crate::output::Text;

#[derive(Default, Serialize)]
pub(crate) struct MissingMigrations {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    missing_migrations: Vec<i64>,
    #[serde(skip)]
    note: Option<String>,
}

impl MissingMigrations {
    /// The note is empty if the database fails, because the command's other results are still useful.
    pub(crate) async fn read(outbox: &dyn Operations) -> Self {
        let missing = in_time(outbox.missing_migrations())
            .await
            .unwrap_or_default();
        let name = |one: &Migration| format!("{} ({})", one.version, one.name);
        let subject = match &Vec::from_iter(missing.iter().map(name))[..] {
            [] => return Self::default(),
            [one] => format!("migration {one} is"),
            all => format!("the migrations {} are", all.join(", ")),
        };
        let service = option("--service", outbox.service());
        Self {
            missing_migrations: missing.iter().map(|one| one.version).collect(),
            note: Some(format!(
                "note: {subject} missing; run `outbox migrate {service}`"
            )),
        }
    }

    pub(crate) fn write(&self, text: &mut Text) {
        if let Some(note) = &self.note {
            text.line(note);
        }
    }
}
