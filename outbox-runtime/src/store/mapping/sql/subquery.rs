//! SQL around a query of the user, which can end with a comment.

use super::{pairs, quoted};
use crate::store::Values;
use crate::store::mapping::TableMapping;

/// Between these, a statement can neither write nor abort the transaction. They need the capability `has_settings`.
pub(in crate::store::mapping) const BEGIN_READ_ONLY: &str =
    "SAVEPOINT outbox_query; SET LOCAL transaction_read_only = on";
pub(in crate::store::mapping) const END_READ_ONLY: &str =
    "ROLLBACK TO SAVEPOINT outbox_query; RELEASE SAVEPOINT outbox_query";

/// Returns one row of `NULL` with the columns of a query.
pub(in crate::store::mapping) fn columns(query: &str) -> String {
    format!(
        "SELECT c.* FROM (SELECT 1) AS r LEFT JOIN (SELECT * FROM ({query}\n) AS q LIMIT 0) AS c ON true"
    )
}

/// Returns the columns `ids` of a query, and the version of their aggregate. A join could change the order.
pub(in crate::store::mapping) fn with_versions<DB: Values>(
    table: &TableMapping,
    query: &str,
    ids: &[&str],
) -> String {
    let ids = quoted::<DB>("q.", ids.iter().copied());
    format!(
        "SELECT {}, (SELECT r.{} FROM {} AS r WHERE {} LIMIT 1) AS outbox_version FROM ({query}\n) AS q",
        ids.join(", "),
        DB::quote_name(&table.version),
        table.root.quoted::<DB>(),
        pairs(&quoted::<DB>("r.", &table.root.columns.ids), &ids, " AND "),
    )
}
