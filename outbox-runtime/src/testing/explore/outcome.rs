//! Reads the result of a run.

use std::collections::{BTreeMap, BTreeSet};

use uuid::Uuid;

use super::run::Run;
use crate::domain::Tenants;
use crate::lock::lock;
use crate::store::{AggregateRegistration, Backend, SqlResult, TableDump, dump_tables};
use crate::unit_of_work::Outbox;

/// The values of a row by column, without those that are `NULL`.
pub(super) type Row = BTreeMap<&'static str, String>;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TableKey {
    /// Set if the database separates the rows of tenants.
    pub(super) tenant: Option<String>,
    pub(super) name: String,
    /// Several aggregates can map one table.
    pub(super) columns: Vec<&'static str>,
    pub(super) ids: Vec<&'static str>,
    pub(super) has_sequence: bool,
}

#[derive(Default)]
pub(super) struct Outcome {
    pub(super) tables: BTreeMap<TableKey, Vec<Row>>,
    pub(super) observed: BTreeMap<String, Vec<String>>,
}

impl Outcome {
    pub(super) async fn read<DB: Backend>(outbox: &Outbox<DB>, run: &Run) -> SqlResult<Self> {
        let observed = lock(&run.observed).clone();
        let mut outcome = Self {
            observed,
            ..Self::default()
        };
        let isolated = outbox.inner.tenants.filter(|all| all.isolation.is_some());
        let mappings = Vec::from_iter(AggregateRegistration::all().map(|one| (one.table)()));
        for tenant in tenants_of(run, isolated) {
            let mut transaction = outbox.pool().begin().await?;
            if let Some((name, Some(value))) =
                isolated.and_then(|all| all.setting_for(tenant.as_deref()))
            {
                DB::set_local(&mut transaction, name, Some(&value)).await?;
            }
            let lacks_tenant = isolated.is_some() && tenant.is_none();
            for mapping in &mappings {
                for dump in dump_tables::<DB>(&mut transaction, mapping, lacks_tenant).await? {
                    outcome.add(tenant.clone(), dump);
                }
            }
            transaction.rollback().await?;
        }
        Ok(outcome)
    }

    fn add(&mut self, tenant: Option<String>, dump: TableDump) {
        let TableDump {
            table,
            columns,
            rows,
        } = dump;
        let row = |values: Vec<Option<Vec<u8>>>| {
            Row::from_iter(
                columns
                    .iter()
                    .zip(values)
                    .filter_map(|(&name, value)| Some((name, text(&value?)))),
            )
        };
        let mut rows = Vec::from_iter(rows.into_iter().map(row));
        rows.sort();
        let key = TableKey {
            tenant,
            name: table.to_string(),
            columns,
            ids: table.columns.ids.iter().map(String::as_str).collect(),
            has_sequence: table.id_source.is_some(),
        };
        self.tables.insert(key, rows);
    }

    pub(super) fn without(mut self, ignored: &BTreeSet<String>) -> Self {
        self.tables
            .retain(|table, _| !ignored.contains(&table.name));
        for (table, rows) in &mut self.tables {
            for row in rows {
                row.retain(|column, _| !ignored.contains(&format!("{}.{column}", table.name)));
            }
        }
        self
    }

    pub(super) fn rows(&self, table: &TableKey) -> &[Row] {
        self.tables.get(table).map_or(&[], Vec::as_slice)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.observed.is_empty() && self.tables.values().all(Vec::is_empty)
    }
}

/// `None` for the shared tables, and each tenant that had a message.
fn tenants_of(run: &Run, isolated: Option<&Tenants>) -> BTreeSet<Option<String>> {
    let messages = lock(&run.messages);
    let tenants = messages.values().map(|message| {
        isolated?
            .resolve(&message.metadata.headers, true)
            .ok()?
            .map(str::to_owned)
    });
    tenants.chain([None]).collect()
}

fn text(bytes: &[u8]) -> String {
    match (str::from_utf8(bytes), Uuid::from_slice(bytes)) {
        (Ok(text), _) if !text.contains(|c: char| c.is_control() && !c.is_whitespace()) => {
            text.to_owned()
        }
        (_, Ok(id)) => id.to_string(),
        _ => bytes.escape_ascii().to_string(),
    }
}
