//! The `CREATE` and `ALTER` statements for the tables of an aggregate. The runtime never runs them.

use std::collections::HashMap;
use std::fmt::Write as _;

use super::quoted;
use crate::store::mapping::{Collection, IdSource, Origin, TableMapping};
use crate::store::{ColumnType, ColumnTypes, Values};

/// The statements for each part. Empty if the database can't store the aggregate.
pub(crate) fn create_statements<DB: Values>(
    mapping: &TableMapping,
    types: &ColumnTypes<DB>,
) -> Vec<String> {
    if types.all().is_empty() {
        return Vec::new();
    }
    let root = mapping.loaded_names().map(|name| (0, name));
    let children = mapping
        .child_parts()
        .flat_map(|(part, child)| child.table.columns.all().map(move |name| (part, name)));
    let tables = Tables {
        mapping,
        types: root.chain(children).zip(types.all()).collect(),
    };
    (0..=mapping.children.len())
        .map(|part| tables.statements(part))
        .collect()
}

/// The statement that adds a column to a table with rows, into which the old release still inserts. `ty` is the type of
/// its field.
///
/// A required field gets a placeholder that is invalid SQL, because an invented default would become wrong data. A key
/// gets no statement, because a new column would not identify the stored rows.
pub(crate) fn add_column<DB: Values>(
    mapping: &TableMapping,
    part: usize,
    name: &str,
    ty: Option<&ColumnType<DB>>,
) -> Option<String> {
    // MySQL needs the parentheses for a long text.
    const REQUIRED: &str = "NOT NULL DEFAULT (<value for old rows>)";
    const PARTIAL: &str = "/* use an `Option` if stored rows have its variant or value object */";
    let (table, child) = (mapping.table(part), (part > 0).then(|| mapping.child(part)));
    let is_in = |names: &[String]| names.iter().any(|other| other == name);
    let archive = child.map_or(mapping.archive.as_deref(), |child| child.archive);
    let rest = match (ty, child) {
        _ if is_in(&table.columns.ids) => return None,
        (_, Some(child)) if is_in(&child.parent) => return None,
        (_, Some(child)) if child.position_column() == Some(name) => {
            format!("{} {REQUIRED}", DB::BIGINT)
        }
        (_, None) if name == mapping.version => format!("{} NOT NULL DEFAULT 1", DB::BIGINT),
        _ if archive == Some(name) => DB::TIME_TYPE.to_owned(),
        (Some(ty), _) if ty.is_option() => type_sql(ty),
        (Some(ty), _) if is_in(&table.columns.optional) => format!("{} {PARTIAL}", type_sql(ty)),
        _ => format!("{} {REQUIRED}", type_sql(ty?)),
    };
    let (table, name) = (table.quoted::<DB>(), DB::quote_name(name));
    Some(format!("ALTER TABLE {table} ADD COLUMN {name} {rest};"))
}

struct Tables<'a, DB: Values> {
    mapping: &'a TableMapping,
    types: HashMap<(usize, &'a str), &'a ColumnType<DB>>,
}

/// The definition of one table.
#[derive(Default)]
struct Definition<'a> {
    /// The name of each column, and the rest of its line.
    columns: Vec<(&'a str, String)>,
    primary_key: Vec<String>,
    constraints: Vec<String>,
    /// The columns of each index, and whether they are unique among the rows that are not archived.
    indexes: Vec<(Vec<String>, bool)>,
    archive: Option<&'a str>,
}

impl<'a> Definition<'a> {
    /// A column can have several uses. The first one decides.
    fn add(&mut self, name: &'a str, rest: String) {
        if self.columns.iter().all(|(other, _)| *other != name) {
            self.columns.push((name, rest));
        }
    }

    fn prepare_indexes<DB: Values>(&mut self) {
        if let Some(archive) = self.archive.filter(|_| !DB::HAS_PARTIAL_INDEXES)
            && self.indexes.iter().any(|(_, is_unique)| *is_unique)
        {
            // A unique index ignores rows with a NULL.
            const LIVE: &str = "is_not_archived";
            self.add(
                LIVE,
                format!(
                    "BOOLEAN AS (if({} IS NULL, true, NULL)) STORED",
                    DB::quote_name(archive)
                ),
            );
            for (columns, _) in self.indexes.iter_mut().filter(|(_, is_unique)| *is_unique) {
                columns.push(LIVE.to_owned());
            }
        }
        let constraints = self
            .constraints
            .iter()
            .filter_map(|sql| sql.split(" REFERENCES ").next());
        let mut indexed = String::from_iter(constraints) + &list::<DB>(&self.primary_key);
        indexed.extend(self.indexes.iter().map(|(columns, _)| list::<DB>(columns)));
        for (name, rest) in &mut self.columns {
            if indexed.contains(&DB::quote_name(name)) {
                *rest = DB::indexed_column(rest);
            }
        }
    }
}

impl<'a, DB: Values> Tables<'a, DB> {
    fn statements(&self, part: usize) -> String {
        let (mapping, table) = (self.mapping, self.mapping.table(part));
        if part > 0
            && !mapping.child(part).discriminators.is_empty()
            && mapping
                .tables()
                .take(part)
                .any(|other| other.is_same(table))
        {
            return String::new();
        }
        let mut definition = if part == 0 {
            self.root()
        } else {
            self.child(part)
        };
        for below in mapping.fields_of(part) {
            let references = &mapping.child(below).references;
            for name in references {
                self.add_counter(&mut definition, name);
            }
            let unique = format!("UNIQUE ({})", list::<DB>(references));
            if *references != definition.primary_key && !definition.constraints.contains(&unique) {
                definition.constraints.push(unique);
            }
        }
        if let Some(archive) = definition.archive {
            definition.add(archive, DB::TIME_TYPE.to_owned());
        }
        definition.prepare_indexes::<DB>();
        let remarks = mapping
            .fields_of(part)
            .filter_map(|below| self.remark_on_local_id(part, below));
        let mut sql = String::from_iter(remarks);
        if let (Some(IdSource::Sequence(name)), false) = (table.id_source, DB::IDENTITY.is_empty())
        {
            let _ = writeln!(
                sql,
                "CREATE SEQUENCE IF NOT EXISTS {};",
                quoted::<DB>("", name.split('.')).join(".")
            );
        }
        let columns = definition
            .columns
            .iter()
            .map(|(name, rest)| format!("{} {rest}", DB::quote_name(name)));
        let key = &definition.primary_key;
        let key = (!key.is_empty()).then(|| format!("PRIMARY KEY ({})", list::<DB>(key)));
        let lines = Vec::from_iter(columns.chain(key).chain(definition.constraints));
        let _ = writeln!(
            sql,
            "CREATE TABLE {} (\n    {}\n){};",
            table.quoted::<DB>(),
            lines.join(",\n    "),
            DB::AFTER_CREATE_TABLE
        );
        for (columns, is_unique) in definition.indexes {
            let archive = definition
                .archive
                .filter(|_| is_unique && DB::HAS_PARTIAL_INDEXES);
            let _ = writeln!(
                sql,
                "CREATE {}INDEX {} ({}){};",
                if is_unique { "UNIQUE " } else { "" },
                DB::index_on(
                    table,
                    &format!("{}_{}_index", table.name, columns.join("_"))
                ),
                list::<DB>(&columns),
                archive
                    .map(|name| format!(" WHERE {} IS NULL", DB::quote_name(name)))
                    .unwrap_or_default(),
            );
        }
        sql
    }

    /// The comment on an entity whose children refer to it without its owner. No key then lets two owners have the same
    /// id, because their rows in `below` would be equal.
    fn remark_on_local_id(&self, part: usize, below: usize) -> Option<String> {
        let entity = (part > 0).then(|| self.mapping.child(part))?;
        let (below, ids) = (self.mapping.child(below), &entity.table.columns.ids);
        let is_referenced =
            |names: &[String]| names.iter().all(|name| below.references.contains(name));
        let is_global = entity.table.id_source.is_some()
            || ids.iter().any(|id| self.types[&(part, &**id)].is_uuid());
        if is_global || !is_referenced(ids) || is_referenced(entity.foreign_key()) {
            return None;
        }
        let own = below.foreign_key().rchunks(ids.len().max(1)).next()?;
        Some(format!(
            "/* In this table, `{}` must be unique across all aggregates, because the rows of `{}` refer to it. If it is \
             unique only within its owner, write `parent = {:?}` on the field `{}`, and print the tables again. */\n",
            below.references.join(", "),
            below.table,
            [entity.foreign_key(), own].concat(),
            below.field,
        ))
    }

    fn root(&self) -> Definition<'a> {
        let mapping = self.mapping;
        let mut definition = Definition {
            primary_key: mapping.root.columns.ids.clone(),
            indexes: mapping
                .keys
                .iter()
                .map(|key| (key.columns.clone(), true))
                .collect(),
            archive: mapping.archive.as_deref(),
            ..Definition::default()
        };
        self.add_fields(&mut definition, 0);
        definition.add(&mapping.version, format!("{} NOT NULL", DB::BIGINT));
        definition
    }

    fn child(&self, part: usize) -> Definition<'a> {
        let (mapping, child) = (self.mapping, self.mapping.child(part));
        let (columns, parent) = (&child.table.columns, &child.parent[..]);
        let mut definition = Definition {
            archive: child.archive,
            ..Definition::default()
        };
        let mut can_change = false;
        for name in parent {
            let origin = match mapping.origin(part, name) {
                Origin::Id(part, index) => (part, &*mapping.table(part).columns.ids[index]),
                Origin::Constant(value) => {
                    let ty = if value.is_integer {
                        DB::BIGINT
                    } else {
                        "VARCHAR(255)"
                    };
                    definition.add(name, format!("{ty} NOT NULL"));
                    continue;
                }
                Origin::Column(part, name) => {
                    can_change = true;
                    (part, name)
                }
            };
            let ty = self.types.get(&origin).map(|ty| type_sql(ty));
            definition.add(
                name,
                format!("{} NOT NULL", ty.as_deref().unwrap_or(DB::BIGINT)),
            );
        }
        if let Some(position) = child.position_column() {
            let ty = self.types.get(&(part, position)).map(|ty| type_sql(ty));
            definition.add(
                position,
                format!("{} NOT NULL", ty.as_deref().unwrap_or(DB::BIGINT)),
            );
        }
        self.add_fields(&mut definition, part);
        let is_global = child.table.id_source.is_some()
            || mapping
                .fields_of(part)
                .any(|below| mapping.child(below).references == columns.ids);
        let is_required = |name: &String| !self.is_optional(part, name);
        let is_set = child.collection == Collection::Set && columns.written.iter().all(is_required);
        definition.primary_key = match (child.has_ids(), child.archive) {
            (true, _) if is_global => columns.ids.clone(),
            (true, _) => [parent, &columns.ids].concat(),
            (false, None) if is_set => [parent, &columns.written].concat(),
            (false, None) if child.collection == Collection::Optional => parent.to_vec(),
            (false, _) => Vec::new(),
        };
        if let Some(order) = child.order_by {
            self.add_counter(&mut definition, order);
        }
        if definition.primary_key.is_empty() {
            // Logical replication refuses deletes without a key.
            self.add_counter(&mut definition, "row_id");
        }
        let is_single =
            child.collection == Collection::Optional && definition.primary_key != parent;
        if is_single || !definition.primary_key.starts_with(parent) {
            definition.indexes.push((parent.to_vec(), is_single));
        }
        if !child.discriminators.is_empty() {
            // Other rows can refer to another table.
            return definition;
        }
        definition.constraints.push(format!(
            "FOREIGN KEY ({}) REFERENCES {} ({}){}",
            list::<DB>(parent),
            DB::referenced(mapping.table(child.owner)),
            list::<DB>(&child.references),
            if can_change { " ON UPDATE CASCADE" } else { "" },
        ));
        definition
    }

    fn add_fields(&self, definition: &mut Definition<'a>, part: usize) {
        let table = self.mapping.table(part);
        for name in table.columns.all() {
            let ty = self.types[&(part, name)];
            let is_in = |names: &[String]| names.iter().any(|other| other == name);
            let mut rest = type_sql(ty);
            if !self.is_optional(part, name) {
                rest.push_str(" NOT NULL");
            }
            if is_in(&table.columns.ids) && table.id_source == Some(IdSource::Generated) {
                rest.push_str(DB::IDENTITY);
            } else if is_in(&table.columns.read_only)
                && (rest.starts_with("timestamp") || rest.starts_with(DB::TIME_TYPE))
            {
                let _ = write!(rest, " DEFAULT ({})", DB::NOW);
            } else if is_in(&table.columns.read_only) {
                rest.push_str(" /* read_only: add a default or an expression */");
            }
            definition.add(name, rest);
        }
    }

    /// Defines a column that has no field. It becomes the primary key, because SQLite counts only
    /// there.
    fn add_counter(&self, definition: &mut Definition<'a>, name: &'a str) {
        if definition.columns.iter().any(|(other, _)| *other == name) {
            return;
        }
        definition.add(
            name,
            format!("{} NOT NULL{}", DB::BIGINT, DB::COUNTER_CLAUSE),
        );
        let key = std::mem::replace(&mut definition.primary_key, vec![name.to_owned()]);
        definition
            .constraints
            .extend((!key.is_empty()).then(|| format!("UNIQUE ({})", list::<DB>(&key))));
    }

    fn is_optional(&self, part: usize, name: &str) -> bool {
        self.types[&(part, name)].is_option()
            || self
                .mapping
                .table(part)
                .columns
                .optional
                .iter()
                .any(|other| other == name)
    }
}

fn type_sql<DB: Values>(ty: &ColumnType<DB>) -> String {
    DB::TYPE_OF_UUIDS
        .filter(|_| ty.is_uuid())
        .map_or_else(|| DB::type_sql(&ty.written), str::to_owned)
}

fn list<DB: Values>(columns: &[String]) -> String {
    quoted::<DB>("", columns).join(", ")
}
