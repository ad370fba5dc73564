//! The queries that a host answers for its members: loads, new ids, and the facts about a table.

use std::any::Any;
use std::collections::HashMap;
use std::ptr;
use std::sync::{Arc, Mutex};

use futures_util::future::BoxFuture;
use tokio::sync::{Notify, oneshot};
use tokio::task::coop::unconstrained;

use super::Member;
use crate::domain::Aggregate;
use crate::lock::lock;
use crate::store::{Backend, Error, Facts, RowLock, SqlResult, Stores, Table, TableMapping};
use crate::unit_of_work::Outbox;
use crate::unit_of_work::aggregates::load::table_name;

/// Maximum number of ids in a statement. It is a power of two.
const MAX_IDS: usize = 512;

/// The unanswered queries of a group.
pub(super) struct Queries<DB: Backend> {
    open: Mutex<Vec<Box<dyn Query<DB>>>>,
    asked: Notify,
}

/// One query for several members. Those that get no answer leave the group.
trait Query<DB: Backend>: Any + Send {
    fn answer<'a>(
        self: Box<Self>,
        connection: &'a mut DB::Connection,
        outbox: &'a Outbox<DB>,
    ) -> BoxFuture<'a, SqlResult<()>>;
}

/// `subject` is the same for all members. Each has its own argument and answer.
struct Asked<S, T, A> {
    subject: S,
    members: Vec<(T, oneshot::Sender<A>)>,
}

impl<DB: Backend> Queries<DB> {
    pub(super) fn new() -> Self {
        Self {
            open: Mutex::default(),
            asked: Notify::new(),
        }
    }

    /// Answers queries until one fails.
    pub(super) async fn serve(
        &self,
        connection: &mut DB::Connection,
        outbox: &Outbox<DB>,
    ) -> Error {
        loop {
            self.asked.notified().await;
            let open = std::mem::take(&mut *lock(&self.open));
            for query in open {
                if let Err(error) = query.answer(connection, outbox).await {
                    return Error::database("loading the aggregates of a group")(error);
                }
            }
        }
    }

    fn add<S, T, A>(
        &self,
        subject: S,
        is_same: fn(&S, &S) -> bool,
        argument: T,
    ) -> oneshot::Receiver<A>
    where
        Asked<S, T, A>: Query<DB>,
    {
        let (sender, receiver) = oneshot::channel();
        let mut open = lock(&self.open);
        let same = open.iter_mut().find_map(|query| {
            let query: &mut dyn Any = &mut **query;
            query
                .downcast_mut::<Asked<S, T, A>>()
                .filter(|asked| is_same(&asked.subject, &subject))
        });
        match same {
            Some(asked) => asked.members.push((argument, sender)),
            None => open.push(Box::new(Asked {
                subject,
                members: vec![(argument, sender)],
            })),
        }
        self.asked.notify_one();
        receiver
    }
}

impl<DB: Backend> Member<DB> {
    pub(crate) async fn load<A: Aggregate>(
        &self,
        table: &'static TableMapping,
        ids: &[A::Id],
        lock: RowLock,
    ) -> Vec<A>
    where
        DB: Stores<A>,
    {
        for id in ids {
            self.reserve(table, id.to_string()).await;
        }
        self.wait(self.group.queries.add(lock, RowLock::eq, ids.to_vec()))
            .await
    }

    pub(crate) async fn facts(&self, table: &'static TableMapping) -> Arc<Facts> {
        self.wait(self.group.queries.add(table, |a, b| ptr::eq(*a, *b), ()))
            .await
    }

    pub(crate) async fn next_ids(
        &self,
        table: &'static Table,
        id_type: DB::TypeInfo,
        count: usize,
    ) -> Vec<DB::Row> {
        self.wait(
            self.group
                .queries
                .add((table, id_type), |a, b| ptr::eq(a.0, b.0), count),
        )
        .await
    }

    async fn wait<A>(&self, answer: oneshot::Receiver<A>) -> A {
        // Otherwise, Tokio would pause a large group in the middle, and its next query would be divided.
        match unconstrained(answer).await {
            Ok(answer) => answer,
            Err(_) => self.leave().await,
        }
    }
}

impl<DB: Stores<A>, A: Aggregate> Query<DB> for Asked<RowLock, Vec<A::Id>, Vec<A>> {
    fn answer<'a>(
        self: Box<Self>,
        connection: &'a mut DB::Connection,
        outbox: &'a Outbox<DB>,
    ) -> BoxFuture<'a, SqlResult<()>> {
        Box::pin(async move {
            if self.subject == RowLock::ForUpdate {
                DB::take_turn(connection, outbox.names(), table_name::<DB, A>()).await?;
            }
            let mut ids = Vec::from_iter(self.members.iter().flat_map(|(ids, _)| ids.clone()));
            let found = load::<DB, A>(connection, &ids, self.subject).await?;
            let mut found: HashMap<_, _> = found
                .into_iter()
                .map(|one| (one.id().to_string(), one))
                .collect();
            // The database can find an id in another spelling, as with a collation that ignores the case. So an id is only
            // missing if a query without the others finds nothing.
            ids.retain(|id| !found.contains_key(&id.to_string()));
            let are_missing = found.is_empty()
                || load::<DB, A>(connection, &ids, self.subject)
                    .await?
                    .is_empty();
            for (ids, member) in self.members {
                let own = Vec::from_iter(ids.iter().filter_map(|id| found.remove(&id.to_string())));
                if are_missing || own.len() == ids.len() {
                    drop(member.send(own));
                }
            }
            Ok(())
        })
    }
}

/// Repeats ids up to a power of two, so that groups of all sizes share a few prepared statements.
async fn load<DB: Stores<A>, A: Aggregate>(
    connection: &mut DB::Connection,
    ids: &[A::Id],
    lock: RowLock,
) -> SqlResult<Vec<A>> {
    let mut found = Vec::with_capacity(ids.len());
    for chunk in ids.chunks(MAX_IDS) {
        let ids = Vec::from_iter(
            chunk
                .iter()
                .cycle()
                .take(chunk.len().next_power_of_two())
                .cloned(),
        );
        found.extend(<DB as Stores<A>>::load(connection, &ids, lock).await?);
    }
    Ok(found)
}

impl<DB: Backend> Query<DB> for Asked<&'static TableMapping, (), Arc<Facts>> {
    fn answer<'a>(
        self: Box<Self>,
        connection: &'a mut DB::Connection,
        outbox: &'a Outbox<DB>,
    ) -> BoxFuture<'a, SqlResult<()>> {
        Box::pin(async move {
            let facts = outbox
                .inner
                .store
                .facts
                .read::<DB>(connection, self.subject)
                .await?;
            for ((), member) in self.members {
                drop(member.send(Arc::clone(&facts)));
            }
            Ok(())
        })
    }
}

impl<DB: Backend> Query<DB> for Asked<(&'static Table, DB::TypeInfo), usize, Vec<DB::Row>> {
    fn answer<'a>(
        self: Box<Self>,
        connection: &'a mut DB::Connection,
        outbox: &'a Outbox<DB>,
    ) -> BoxFuture<'a, SqlResult<()>> {
        Box::pin(async move {
            let ((table, id_type), counts) = (self.subject, self.members.iter());
            let count = counts.fold(0, |sum, (count, _)| count.saturating_add(sum));
            let rows = DB::next_ids(
                connection,
                &outbox.inner.typed,
                table,
                &id_type,
                i64::try_from(count).unwrap_or(i64::MAX),
            );
            let mut rows = rows.await?.into_iter();
            for (count, member) in self.members {
                drop(member.send(rows.by_ref().take(count).collect()));
            }
            Ok(())
        })
    }
}
