//! The definitions of the tables of aggregates.

use std::sync::Arc;

use futures_util::TryFutureExt;

use crate::domain::Aggregate;
use crate::store::{Backend, ColumnTypes, Error, Facts, Stores, TableMapping, create_statements};
use crate::unit_of_work::outbox::Outbox;
use crate::unit_of_work::transaction::access::{Access, Link};
use crate::unit_of_work::work::UnitOfWork;

const READING: &str = "reading the tables of an aggregate";

impl<DB: Backend> Outbox<DB> {
    /// The `CREATE` statements for the tables of an aggregate, with their keys and indexes.
    ///
    /// Copy them into a migration, or run them in a test. The runtime never changes your tables. The text is empty with
    /// `persistence = custom`.
    ///
    /// A table that several aggregates share is in the result of each, without a foreign key. Create it once.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Order { id: i64, root: AggregateRoot }
    /// fn print_tables<DB: Stores<Order>>(outbox: &Outbox<DB>) {
    ///     println!("{}", outbox.table_sql::<Order>());
    /// }
    /// ```
    pub fn table_sql<A: Aggregate>(&self) -> String
    where
        DB: Stores<A>,
    {
        let mut types = ColumnTypes::default();
        DB::__column_types(&mut types);
        let statements = <DB as Stores<A>>::table().map(|table| create_statements(table, &types));
        statements.unwrap_or_default().join("\n")
    }
}

impl<DB: Backend> UnitOfWork<'_, DB> {
    /// The facts of an aggregate's tables, from the cache if it has them.
    pub(in crate::unit_of_work) async fn facts(
        &mut self,
        table: &'static TableMapping,
    ) -> Result<Arc<Facts>, Error> {
        match self.outbox.inner.store.facts.get(table) {
            Some(facts) => Ok(facts),
            None => Box::pin(self.read_facts(table)).await,
        }
    }

    /// Reads the catalog. It keeps no connection that the unit of work did not have.
    async fn read_facts(&mut self, table: &'static TableMapping) -> Result<Arc<Facts>, Error> {
        self.step.begin()?;
        if let Some(member) = self.access.member()
            && let Some(facts) = member.facts(table).await
        {
            self.step.finish();
            return Ok(facts);
        }
        let outbox = &self.outbox;
        let is_joined = self.is_joined;
        let was_exclusive = self.access.exclusive;
        let mut temporary = Access::new(Link::Idle);
        let access = match self.access.link {
            Link::Idle if !self.access.in_transaction() => &mut temporary,
            _ => &mut self.access,
        };
        let read = async {
            let connection = access.reader(outbox).await?;
            let read = async {
                if is_joined {
                    DB::take_write_lock(connection, outbox.names()).await?;
                }
                outbox.inner.store.facts.read::<DB>(connection, table).await
            };
            let read = read.map_err(Error::database(READING));
            outbox.inner.unless_lost(READING, read).await
        };
        let facts = read.await;
        let facts = self.access.restore(&self.outbox, facts).await;
        let facts = facts.map_err(|error| self.explain(error))?;
        self.access.could_share(was_exclusive);
        self.step.finish();
        Ok(facts)
    }
}
