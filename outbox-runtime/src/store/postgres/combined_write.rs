//! One insert, update or delete for many aggregates.
//!
//! Its rows are a list of arguments, because not every type of a column has arrays that `unnest` can take apart. Rows of
//! `NULL` fill the list up to a power of two, so that all sizes share a few prepared statements.

use std::fmt::Write as _;

use sqlx::error::BoxDynError;
use sqlx::postgres::{PgArguments, PgConnection, Postgres};
use sqlx::{Arguments, AssertSqlSafe};

use super::backend::UNKNOWN;
use crate::store::{CombinedWrite, Error, Values, WriteStep};

const WRITING: &str = "writing the aggregates of a group";

/// Fails if a row of the list misses its row in the table, or hits several aggregates.
pub(super) async fn run(
    connection: &mut PgConnection,
    mut write: CombinedWrite<Postgres>,
) -> Result<(), Error> {
    let (width, rows) = (write.width(), write.rows.len().next_power_of_two());
    let bound = bind_rest(&mut write.arguments, rows * width, ranks(&write.rows));
    bound.map_err(|error| Error::database(WRITING)(sqlx::Error::Encode(error)))?;
    let step = write.shape.step;
    // An insert can't return a column of its source, and hits no row twice.
    let (hit, distinct) = match step != WriteStep::Insert && step.needs_all_rows() {
        true => ("v.column1", "DISTINCT "),
        false => ("1", ""),
    };
    let sql = format!(
        "WITH outbox_write (hit) AS ({} RETURNING {hit}) SELECT count(*), count({distinct}hit) FROM outbox_write",
        write.shape.combined_sql::<Postgres>(&list(rows, width)),
    );
    let query = sqlx::query_as_with(AssertSqlSafe(sql), write.arguments);
    let (all, distinct): (i64, i64) = query
        .fetch_one(connection)
        .await
        .map_err(Error::database(WRITING))?;
    let has_missed = step.needs_all_rows()
        && usize::try_from(distinct) != Ok(write.rows.iter().flatten().count());
    // Equal values in a list of children have one key.
    match !has_missed && (all == distinct || !step.is_of_root()) {
        true => Ok(()),
        // The messages are then handled one by one, which finds the aggregate.
        false => {
            "in a group".clone_into(&mut write.shape.aggregate_id);
            Err(write.shape.refused())
        }
    }
}

/// Like all commits, it locks in the order of the ids as texts. Children keep their order, which a counter can record.
fn ranks(rows: &[Option<(usize, String)>]) -> Vec<i32> {
    let mut ranks = vec![0; rows.len()];
    let used = rows.iter().zip(&mut ranks);
    let mut used = Vec::from_iter(used.filter_map(|(row, rank)| Some((&row.as_ref()?.1, rank))));
    used.sort_by_key(|(id, _)| *id);
    for ((_, rank), number) in used.into_iter().zip(1..) {
        *rank = number;
    }
    ranks
}

fn bind_rest(
    arguments: &mut PgArguments,
    values: usize,
    ranks: Vec<i32>,
) -> Result<(), BoxDynError> {
    for _ in arguments.len()..values {
        Postgres::add_null(arguments, &UNKNOWN)?;
    }
    arguments.add(ranks)
}

fn list(rows: usize, width: usize) -> String {
    let mut text = String::new();
    for row in 0..rows {
        let _ = write!(text, "({}", row + 1);
        for column in 1..=width {
            let _ = write!(text, ",${}", row * width + column);
        }
        text.push_str("),");
    }
    include_str!("sql/combined_rows.sql")
        .replace("{ranks}", &format!("${}", rows * width + 1))
        .replace("{rows}", text.trim_end_matches(','))
}
