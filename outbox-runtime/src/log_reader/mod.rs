//! Reads the outbox in the order of commits, for the relay and for the database broker.
//!
//! `reader.rs` runs the statements. `cursors.rs` and `gaps.rs` make sure that no row is skipped. `shards.rs` has the rows
//! as unfinished until the reader's owner is done with them, and computes the positions.
//!
//! # Why no event is skipped
//!
//! On PostgreSQL, a row with a lower id can become visible after one with a higher id. The reader returns rows as soon as
//! they are visible. Ids that it passed without a row stay *gaps*, and no position passes a gap. A gap ends when its row
//! appears, or when it is proven that there will be none:
//!
//! 1. A read shows that id `g` is missing and a higher id `m` exists.
//! 2. After that read, the reader queries which transactions hold the lock on the table that every insert takes
//!    (`pg_locks`). The sequence assigns ids one by one, so `g` was assigned before `m`, to a transaction that had taken
//!    the lock before. So that transaction has ended, or it is in the result.
//! 3. After all these transactions have ended (they are missing in later results), the reader reads once more. A
//!    transaction becomes visible before it releases its locks, so this read shows the row if it exists. Otherwise, it
//!    never will.
//!
//! This needs no timeout. A transaction that stays open for hours holds back positions, but not messages, and costs 16
//! bytes for each range of missing ids. Writes to other tables before the first write to the outbox hold back nothing. Ids
//! must come from the default of the column. Calling `nextval` before the insert breaks step 2.
//!
//! SQLite has one writer at a time, which assigns ids in its transaction. So ids become visible in order, and a missing id
//! stays missing.
//!
//! # When the database is not the one it was
//!
//! The proof needs the primary server, all rows, and ids that only grow. The reader remembers the highest row that it has
//! read, its *anchor*. Each statement that reads the outbox or stores progress checks the anchor and these conditions in
//! its own snapshot. If they don't hold, its owner forgets what it has read, checks the stored positions, and continues
//! from them or stops (`relay/engine/restore.rs`).
//!
//! # Why the events of an aggregate keep their order
//!
//! Two commits of an aggregate follow each other: the second one waits for the row of the first one, checks its version,
//! and only then gets its ids. So if an event of an aggregate is visible, all earlier ones are. Each read is a single
//! statement, so it sees one snapshot. It asks for all gaps and for the rows above the cursor, and the reader processes the
//! rows in the order of their ids, up to the last one of the read. So no event is processed before an earlier one of its
//! aggregate. (A read may leave out many gaps that only open transactions can fill, if they were read after all their other
//! writers had ended. If its snapshot shows that one more had ended, the read is repeated with all gaps.)

mod context;
mod cursors;
mod gaps;
mod periodic_task;
mod ranges;
mod read_connection;
mod reader;
mod shards;
mod size_limits;

pub(crate) use self::context::{Context, Limits, Memory, result_of_task};
pub(crate) use self::cursors::{Cursor, Cursors};
pub(crate) use self::periodic_task::PeriodicTask;
pub(crate) use self::reader::LogReader;
pub(crate) use self::shards::Shards;
pub(crate) use self::size_limits::SizeLimits;
