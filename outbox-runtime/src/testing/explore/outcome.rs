//! Reads the result of a run.

use std::collections::{BTreeMap, BTreeSet};

use uuid::Uuid;

use super::run::Run;
use crate::domain::Tenants;
use crate::lock::lock;
use crate::store::{
    AggregateRegistration, Backend, DumpedTable, SqlResult, TableDump, dump_mapped, dump_plain,
};
use crate::unit_of_work::Outbox;

/// The values of a row by column, without those that are `NULL`.
pub(super) type Row = BTreeMap<String, String>;

/// The tables and columns that are not compared, with the reason.
pub(super) type LeftOut = BTreeMap<String, &'static str>;

#[derive(Default)]
pub(super) struct Outcome {
    pub(super) tables: BTreeMap<DumpedTable, Vec<Row>>,
    pub(super) observed: BTreeMap<String, Vec<String>>,
    /// The tables that can't be read without a tenant.
    pub(super) hidden: BTreeSet<String>,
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
            let mut open = outbox.pool().begin().await?;
            if let Some(settings) = isolated.and_then(|all| all.settings(Some(tenant.as_ref()?))) {
                DB::set_local(&mut open, settings.name, settings.value.as_deref()).await?;
            }
            let store = &outbox.inner.store;
            let lacks_tenant = isolated.is_some() && tenant.is_none();
            let mut dumps = dump_plain::<DB>(store, &mut open, &mappings, tenant.is_some()).await?;
            for mapping in &mappings {
                dumps.extend(dump_mapped::<DB>(&mut open, mapping, lacks_tenant).await?);
            }
            open.rollback().await?;
            for dump in dumps {
                outcome.add(tenant.clone(), dump);
            }
        }
        Ok(outcome)
    }

    fn add(&mut self, tenant: Option<String>, (table, rows): TableDump) {
        let Some(rows) = rows else {
            return self.hidden.extend([table.name]);
        };
        let row = |values: Vec<Option<Vec<u8>>>| {
            let cells = table.columns.iter().zip(values);
            Row::from_iter(cells.filter_map(|(name, value)| Some((name.clone(), text(&value?)))))
        };
        let mut rows = Vec::from_iter(rows.into_iter().map(row));
        rows.sort();
        self.tables.insert(DumpedTable { tenant, ..table }, rows);
    }

    /// A name without a schema applies to each schema, because tenants can have their own.
    pub(super) fn without(mut self, left_out: &LeftOut) -> Self {
        let has = |table: &DumpedTable, suffix: &str| {
            let bare = table.name.rsplit('.').next().filter(|_| table.is_plain);
            let mut names = bare.into_iter().chain([&*table.name]);
            names.any(|name| left_out.contains_key(&format!("{name}{suffix}")))
        };
        self.tables.retain(|table, _| !has(table, ""));
        for (table, rows) in &mut self.tables {
            for row in rows {
                row.retain(|column, _| !has(table, &format!(".{column}")));
            }
        }
        self
    }

    pub(super) fn rows(&self, table: &DumpedTable) -> &[Row] {
        self.tables.get(table).map_or(&[], Vec::as_slice)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.observed.is_empty() && self.tables.values().all(Vec::is_empty)
    }

    /// Lists what is compared, and what is not.
    pub(super) fn summary(&self, left_out: &LeftOut) -> String {
        let mut tables = BTreeSet::new();
        let mut left_out = left_out.clone();
        for table in self.tables.keys() {
            tables.insert(&table.name);
            for id in table.ids.iter().filter(|_| table.has_sequence) {
                left_out.insert(format!("{}.{id}", table.name), "sequence");
            }
        }
        let hidden = self.hidden.iter().filter(|name| !tables.contains(name));
        left_out.extend(hidden.map(|name| (name.clone(), "row-level security")));
        let compared = tables.into_iter().chain(self.observed.keys());
        let compared = Vec::from_iter(compared.map(|name| format!("`{name}`")));
        let others = left_out
            .iter()
            .map(|(name, why)| format!(", `{name}` ({why})"));
        format!(
            "compared {}; left out versions, times of a clock, random ids{}",
            compared.join(", "),
            String::from_iter(others)
        )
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
