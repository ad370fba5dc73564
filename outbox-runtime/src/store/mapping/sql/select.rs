use std::fmt::Write as _;

use super::{fingerprint, is_live, is_of_field, pairs, placeholders, quoted};
use crate::store::mapping::{ChildTable, TableMapping};
use crate::store::{RowLock, Values};

/// The indexes of the columns in the result of [`select`].
///
/// Each row comes from one table, and has `NULL` for the others. A row with children has a number, which is a multiple of
/// the number of parts.
pub(in crate::store::mapping) struct Layout {
    /// The first column of each part.
    pub(in crate::store::mapping) first: Vec<usize>,
    /// The number of the row's owner plus the row's part. An aggregate has its own number.
    pub(in crate::store::mapping) tag: Option<usize>,
    /// The position or the rank of a child. Children without one arrive in their order.
    pub(in crate::store::mapping) rank: Option<usize>,
    /// The number of an entity.
    pub(in crate::store::mapping) number: Option<usize>,
    pub(in crate::store::mapping) fingerprint: Option<usize>,
}

impl Layout {
    pub(in crate::store::mapping) fn of<DB: Values>(table: &TableMapping) -> Self {
        let (mut first, mut next) = (vec![0], table.loaded_names().count());
        for child in &table.children {
            first.push(next);
            next += child.table.columns.all().count();
        }
        let mut columns = next..;
        let mut if_any = |needs: fn(&ChildTable) -> bool| {
            table
                .children
                .iter()
                .any(needs)
                .then(|| columns.next())
                .flatten()
        };
        Self {
            first,
            tag: if_any(|_| true),
            rank: if_any(|child| !DB::HAS_LATERAL || child.position.is_some() || child.owner > 0),
            number: if_any(|child| child.owner > 0),
            fingerprint: if_any(ChildTable::has_fingerprints),
        }
    }

    /// Those of the tag, the rank, the number and the fingerprint that the query has.
    fn last_columns(&self, values: [&str; 4]) -> String {
        let columns = [self.tag, self.rank, self.number, self.fingerprint]
            .into_iter()
            .zip(values);
        Vec::from_iter(columns.filter_map(|(column, value)| column.and(Some(value)))).join(", ")
    }
}

/// Which aggregates to load. The arguments are the columns of each id, or of the key.
#[derive(Debug, Clone, Copy)]
pub(in crate::store::mapping) enum Selection {
    /// This many ids.
    Ids(usize),
    /// The unique key with this index.
    Key(usize),
}

/// The query that locks the rows of aggregates.
pub(in crate::store::mapping) fn lock<DB: Values>(
    table: &TableMapping,
    selection: Selection,
) -> String {
    format!(
        "SELECT {} {}{}",
        DB::KEEPS_SNAPSHOT.unwrap_or("1"),
        from::<DB>(table, selection),
        for_update::<DB>(table, selection)
    )
}

/// Several rows are locked in order, so that two such queries can't deadlock.
fn for_update<DB: Values>(table: &TableMapping, selection: Selection) -> String {
    let Selection::Ids(2..) = selection else {
        return DB::FOR_UPDATE.to_owned();
    };
    let ids = quoted::<DB>("", &table.root.columns.ids).join(", ");
    format!(" ORDER BY {ids}{}", DB::FOR_UPDATE)
}

/// The query for aggregates with their children. With children, a lock needs `Syntax::KEEPS_SNAPSHOT`.
pub(in crate::store::mapping) fn select<DB: Values>(
    table: &TableMapping,
    selection: Selection,
    row_lock: RowLock,
) -> String {
    let from = from::<DB>(table, selection);
    if table.children.is_empty() {
        let loaded = quoted::<DB>("", table.loaded_names()).join(", ");
        let row_lock = match row_lock {
            RowLock::None => "",
            RowLock::ForUpdate => &for_update::<DB>(table, selection),
        };
        return format!("SELECT {loaded} {from}{row_lock}");
    }
    // If each use evaluates a part again, only an order gives its rows the same numbers.
    let order = match DB::MATERIALIZED {
        "" => format!(
            "ORDER BY {}",
            quoted::<DB>("", &table.root.columns.ids).join(", ")
        ),
        _ => String::new(),
    };
    with_children::<DB>(table, &from, &order, row_lock)
}

/// The query for the aggregates in `from`, which it numbers by `order`, and for their children.
pub(super) fn with_children<DB: Values>(
    table: &TableMapping,
    from: &str,
    order: &str,
    row_lock: RowLock,
) -> String {
    let loaded = quoted::<DB>("", table.loaded_names()).join(", ");
    let layout = Layout::of::<DB>(table);
    let lock = match row_lock {
        RowLock::None => "",
        RowLock::ForUpdate => DB::FOR_UPDATE,
    };
    let mut owners = format!(
        "outbox_part0 AS {} (SELECT {loaded}{}, {} * row_number() OVER ({order}) AS outbox_number {from}{lock})",
        DB::MATERIALIZED,
        keys::<DB>(table, 0, ""),
        layout.first.len(),
    );
    let (mut empty_tables, mut children) = (String::new(), String::new());
    let mut columns = quoted::<DB>("r.", table.loaded_names());
    for (part, child) in table.child_parts() {
        // The first part of a union decides the types of the columns, so it needs those of the children.
        let _ = write!(
            empty_tables,
            " LEFT JOIN (SELECT {} FROM {} LIMIT 0) AS c{part} ON true",
            quoted::<DB>("", child.table.columns.all()).join(", "),
            child.table.quoted::<DB>(),
        );
        let branch = select_children::<DB>(table, &layout, part, lock, &mut owners);
        let _ = match lock {
            "" => write!(children, "\nUNION ALL {branch}"),
            _ => write!(children, "\nUNION ALL ({branch}{lock})"),
        };
        columns.extend(quoted::<DB>(
            &format!("c{part}."),
            child.table.columns.all(),
        ));
    }
    let (no_number, no_bytes) = (
        format!("CAST(NULL AS {})", DB::BIGINT_IN_CAST),
        format!("CAST(NULL AS {})", DB::BYTES_TYPE),
    );
    let last = layout.last_columns(["r.outbox_number", &no_number, &no_number, &no_bytes]);
    format!(
        "WITH {owners}\nSELECT {}, {last} FROM outbox_part0 AS r{empty_tables}{children}",
        columns.join(", ")
    )
}

/// The columns of a part to which its children refer.
fn keys<DB: Values>(table: &TableMapping, owner: usize, prefix: &str) -> String {
    let mut keys = String::new();
    for part in table.fields_of(owner) {
        for (n, column) in quoted::<DB>(prefix, &table.child(part).references)
            .iter()
            .enumerate()
        {
            let _ = write!(keys, ", {column} AS outbox_key_{part}_{n}");
        }
    }
    keys
}

/// The branch of the union for one table of children. If they have children too, it adds their rows to `owners`.
fn select_children<DB: Values>(
    table: &TableMapping,
    layout: &Layout,
    part: usize,
    lock: &str,
    owners: &mut String,
) -> String {
    let child = table.child(part);
    let ids = child.table.columns.ids.iter().map(String::as_str);
    let order = match child.position_column() {
        Some(position) => quoted::<DB>("c.", [position]),
        None => quoted::<DB>("c.", child.order_by.into_iter().chain(ids)),
    };
    let order_by = match order.is_empty() {
        true => String::new(),
        false => format!("ORDER BY {}", order.join(", ")),
    };
    let position = child
        .position
        .map(|_| format!("CAST({} AS {})", order.concat(), DB::BIGINT_IN_CAST));
    let counted = format!("row_number() OVER ({order_by})");
    let rank = position.as_ref().unwrap_or(&counted);
    let referenced =
        Vec::from_iter((0..child.foreign_key().len()).map(|n| format!("r.outbox_key_{part}_{n}")));
    let of_owner = pairs(
        &quoted::<DB>("c.", child.foreign_key()),
        &referenced,
        " AND ",
    ) + &is_of_field::<DB>(child)
        + &is_live::<DB>("c.", child.archive);
    let (name, owner) = (
        child.table.quoted::<DB>(),
        format!("outbox_part{} AS r", child.owner),
    );
    let columns = quoted::<DB>("c.", child.table.columns.all()).join(", ");
    let tag = format!("r.outbox_number + {part}");
    let fingerprint = if child.has_fingerprints() {
        &fingerprint::<DB>("c.", child)
    } else {
        "NULL"
    };
    let joined = format!("{owner} JOIN {name} AS c ON {of_owner}");
    let (last, source) = if !table.below(part).is_empty() {
        let number = match DB::MATERIALIZED {
            "" => &format!(
                "row_number() OVER (ORDER BY r.outbox_number{})",
                quoted::<DB>(
                    ", c.",
                    table
                        .fields_of(part)
                        .flat_map(|below| &table.child(below).references)
                )
                .concat()
            ),
            _ => &counted,
        };
        let _ = write!(
            owners,
            ",\noutbox_part{part} AS {} (SELECT {columns}{}, {tag} AS outbox_tag, {rank} AS outbox_rank, \
             {} * {number} AS outbox_number FROM {joined}{lock})",
            DB::MATERIALIZED,
            keys::<DB>(table, part, "c."),
            layout.first.len(),
        );
        (
            ["c.outbox_tag", "c.outbox_rank", "c.outbox_number", "NULL"],
            format!("outbox_part{part} AS c"),
        )
    } else if DB::HAS_LATERAL {
        // An index can give each owner's children in order, which saves sorting and numbering all of them.
        let is_loaded = |name: &&str| child.table.columns.all().any(|other| other == *name);
        let order = child
            .position_column()
            .or(child.order_by)
            .filter(|name| !is_loaded(name));
        let order = quoted::<DB>(", c.", order).concat();
        let source = format!(
            "{owner}, LATERAL (SELECT {columns}{order} FROM {name} AS c WHERE {of_owner} {order_by}) AS c"
        );
        (
            [
                &tag,
                position.as_deref().unwrap_or("NULL"),
                "NULL",
                fingerprint,
            ],
            source,
        )
    } else {
        ([&tag, rank, "NULL", fingerprint], joined)
    };
    let after = table.children[part..]
        .iter()
        .flat_map(|other| other.table.columns.all())
        .count();
    let (before, after) = ("NULL, ".repeat(layout.first[part]), "NULL, ".repeat(after));
    format!(
        "SELECT {before}{columns}, {after}{} FROM {source}",
        layout.last_columns(last)
    )
}

/// `FROM` and `WHERE` for the rows of the aggregate's own table.
fn from<DB: Values>(table: &TableMapping, selection: Selection) -> String {
    let (columns, rows) = match selection {
        Selection::Ids(ids) => (quoted::<DB>("", &table.root.columns.ids), ids),
        Selection::Key(key) => (
            quoted::<DB>(
                "",
                table.keys.get(key).into_iter().flat_map(|key| &key.columns),
            ),
            1,
        ),
    };
    let width = columns.len();
    let condition = match columns.as_slice() {
        // PostgreSQL plans a query with such a list again for each load, which takes long with children.
        [id] if table.children.is_empty() => {
            format!("{id} IN ({})", placeholders(0, rows).join(", "))
        }
        _ if rows == 1 => pairs(&columns, &placeholders(0, width), " AND "),
        _ => {
            let list = DB::rows_after_in(&Vec::from_iter(
                (0..rows).map(|row| placeholders(row * width, width)),
            ));
            format!("({}) IN ({list})", columns.join(", "))
        }
    };
    let live = is_live::<DB>("", table.archive.as_deref());
    format!("FROM {} WHERE {condition}{live}", table.root.quoted::<DB>())
}
