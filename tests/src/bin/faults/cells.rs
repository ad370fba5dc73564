//! The cells of the matrix and their selection.

#[cfg(feature = "brokers")]
use outbox_tests::faults::real::{BROKERS, BrokerFault, BrokerServer};
use outbox_tests::faults::{Fault, FaultDb};
use sqlx::{Postgres, Sqlite};

use crate::commands::Options;
use crate::report::{CellName, CellRun, HARNESS};

/// A fault with a database and a broker.
pub(crate) enum Cell {
    /// With the harness's own broker.
    Sqlite(Fault),
    /// With the harness's own broker.
    Postgres(Fault),
    /// With the harness's own broker.
    #[cfg(feature = "mysql")]
    MySql(Fault),
    /// With a real broker, on PostgreSQL.
    #[cfg(feature = "brokers")]
    Broker(BrokerFault, &'static str),
}

impl Cell {
    /// All cells. Those of the same real broker are next to each other.
    pub(crate) fn all() -> Vec<Self> {
        let faults = Fault::all().into_iter();
        let all = faults
            .flat_map(|fault| [Self::Sqlite(fault), Self::Postgres(fault)])
            .filter(|cell| !matches!(cell, Self::Sqlite(fault) if fault.needs_standby()));
        #[cfg(feature = "mysql")]
        let all = all.chain(Fault::all().into_iter().map(Self::MySql));
        #[cfg(feature = "brokers")]
        let all = all.chain(
            BROKERS
                .into_iter()
                .flat_map(|(broker, _)| BrokerFault::ALL.map(|fault| Self::Broker(fault, broker))),
        );
        all.collect()
    }

    /// The name on the command line, such as `sqlite: poison` or `kafka: broker-killed`.
    pub(crate) fn id(&self) -> String {
        let name = self.name();
        let place = match name.broker {
            HARNESS => name.database,
            broker => broker,
        };
        format!("{place}: {}", name.fault)
    }

    /// Whether the options select this cell.
    pub(crate) fn is_wanted(&self, options: &Options) -> bool {
        let id = self.id();
        let database = self.name().database;
        let is_on = options.database.as_deref().is_none_or(|on| on == database);
        let only = &options.only;
        is_on && (only.is_empty() || only.iter().any(|part| id.contains(part.as_str())))
    }

    fn name(&self) -> CellName {
        let (fault, database, broker) = match self {
            Self::Sqlite(fault) => (fault.name(), Sqlite::CLI_NAME, HARNESS),
            Self::Postgres(fault) => (fault.name(), Postgres::CLI_NAME, HARNESS),
            #[cfg(feature = "mysql")]
            Self::MySql(fault) => (fault.name(), sqlx::MySql::CLI_NAME, HARNESS),
            #[cfg(feature = "brokers")]
            Self::Broker(fault, broker) => (fault.name(), Postgres::CLI_NAME, *broker),
        };
        CellName {
            fault,
            database,
            broker,
        }
    }

    fn messages(&self) -> u32 {
        match self {
            Self::Sqlite(fault) | Self::Postgres(fault) => fault.messages(),
            #[cfg(feature = "mysql")]
            Self::MySql(fault) => fault.messages(),
            #[cfg(feature = "brokers")]
            Self::Broker(fault, _) => fault.messages(),
        }
    }

    /// Runs the cell; returns whether all guarantees were kept.
    pub(crate) async fn run(&self, options: &Options, brokers: &mut Brokers) -> bool {
        let messages = options.messages.unwrap_or(self.messages());
        let run = CellRun::new(self.name(), messages, options);
        let settings = run.settings.clone();
        #[cfg(not(feature = "brokers"))]
        let _ = brokers;
        let on_progress = |progress| run.progress(progress);
        run.finish(match self {
            Self::Sqlite(fault) => fault.run::<Sqlite>(settings, &on_progress).await,
            Self::Postgres(fault) => fault.run::<Postgres>(settings, &on_progress).await,
            #[cfg(feature = "mysql")]
            Self::MySql(fault) => fault.run::<sqlx::MySql>(settings, &on_progress).await,
            #[cfg(feature = "brokers")]
            Self::Broker(fault, broker) => match brokers.get(broker) {
                Ok(server) => fault.run(server, settings, &on_progress).await,
                Err(why) => Err(why.clone()),
            },
        })
    }
}

/// The real broker that was used last. It is reused by the next cell.
#[derive(Default)]
pub(crate) struct Brokers {
    #[cfg(feature = "brokers")]
    last: Option<Started>,
}

/// The name of a broker, and the server or the reason why it is missing.
#[cfg(feature = "brokers")]
type Started = (
    &'static str,
    Result<BrokerServer, outbox_tests::faults::NotExercised>,
);

#[cfg(feature = "brokers")]
impl Brokers {
    /// Returns the broker with this name. Stops another one first.
    fn get(
        &mut self,
        key: &'static str,
    ) -> Result<&mut BrokerServer, &outbox_tests::faults::NotExercised> {
        if self.last.as_ref().is_none_or(|(last, _)| *last != key) {
            self.last = None;
        }
        let (_, started) = self
            .last
            .get_or_insert_with(|| (key, BrokerServer::start(key)));
        started.as_mut().map_err(|why| &*why)
    }
}
