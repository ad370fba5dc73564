//! A consumer group whose acknowledgements are not those of its inbox: after a restore, or with a second database.

use std::sync::Arc;

use outbox_runtime::broker::{Broker, Subscription};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::inbox::Consumer;
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::brokers::TestBroker;
use outbox_tests::brokers::suite::BrokerEnv;
use outbox_tests::{Fixture, RunningConsumer, TestDatabase, consumer_options};

use super::releases::Refunded;
use super::{Happened, Refused, publish_of_each};

const INBOX: &str = "SELECT count(*) FROM inbox_message";
const INCIDENTS: &str = "SELECT count(*) FROM outbox_incident WHERE detected_at IS NOT NULL";
const BACKUP: &str = "CREATE TABLE saved_keys AS SELECT * FROM inbox_message;
    CREATE TABLE saved_marks AS SELECT * FROM outbox_incident";
/// It keeps the identity of the database, like the restore of a file or a snapshot.
const RESTORE: &str =
    "DELETE FROM inbox_message; INSERT INTO inbox_message SELECT * FROM saved_keys;
    DELETE FROM outbox_incident; INSERT INTO outbox_incident SELECT * FROM saved_marks";
const CHANGE_IDENTITY: &str =
    "INSERT INTO outbox_incident (kind, last_seen) VALUES ('lost_commits', 'other')
    ON CONFLICT (kind) DO UPDATE SET last_seen = 'other'";
/// The longest lag that a crash can cause.
const FORGET_MARKS: &str = "DELETE FROM outbox_incident WHERE kind LIKE 'stream %'";
/// Leaves the rows that a release without these checks stores.
const OLDER_RELEASE: &str =
    "DELETE FROM outbox_incident WHERE kind LIKE 'checked %' OR kind LIKE 'reader %'";

const LOST: &str = "outbox incidents accept lost_commits";
const REFUSED: &str = "give each database its own namespace";

#[idempotent_handler(consumer = "inboxes", key = "{event.sequence} of {aggregate_id}")]
async fn happened<DB: Backend>(
    _event: Envelope<Happened>,
    _uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), Refused> {
    Ok(())
}

#[idempotent_handler(consumer = "inboxes-refunds", key = "{message_id}")]
async fn refunded<DB: Backend>(
    _event: Envelope<Refunded>,
    _uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), Refused> {
    Ok(())
}

/// The consumer group of all databases of a test.
pub struct Group<B> {
    env: BrokerEnv<B>,
    broker: Arc<dyn Broker>,
    consumers: &'static [&'static str],
}

impl<B: TestBroker> Group<B> {
    pub fn new() -> Self {
        let env = BrokerEnv::shared();
        Self {
            broker: env.broker(),
            env,
            consumers: &["inboxes"],
        }
    }

    fn start<DB: TestDatabase>(&self, fixture: &Fixture<DB>) -> RunningConsumer<DB> {
        let consumer = Consumer::new(fixture.outbox.clone(), self.env.broker());
        let (consumer, wanted) = (consumer.with_options(consumer_options()), self.consumers);
        RunningConsumer::start(consumer.select_consumers(move |name| wanted.contains(&name)))
    }

    /// Publishes 20 events over all partitions, and waits for their acknowledgements. So each partition was checked.
    async fn send(&self, event_type: &str, sequence: i64) {
        publish_of_each(&self.broker, event_type, sequence).await;
        let all = Subscription::new("test", [event_type]);
        let parts = match self.broker.leased_partitions() {
            Some(count) => (0..count.get()).map(|it| all.of_partition(it)).collect(),
            None => vec![all],
        };
        for part in parts {
            eventually!(matches!(self.broker.unread(&part).await, Ok(Some(0))));
        }
    }

    /// Handles 20 events, then skips 20, and stops gracefully.
    async fn run<DB: TestDatabase>(&self, fixture: &Fixture<DB>, sequence: i64) {
        let running = self.start(fixture);
        self.send("Happened", sequence).await;
        self.send("Skipped", sequence).await;
        running.stop().await.unwrap();
    }
}

async fn wait_for_health<DB: TestDatabase>(running: &RunningConsumer<DB>, text: &str) {
    let health = || running.consumer.health().get().to_string();
    eventually!(health().contains(text), "{}", health());
}

/// The numbers of inbox rows and of open incidents.
async fn counts<DB: TestDatabase>(fixture: &Fixture<DB>) -> (i64, i64) {
    (fixture.number(INBOX).await, fixture.number(INCIDENTS).await)
}

pub async fn a_restore_is_reported_once_without_a_new_message<DB: TestDatabase>(
    group: Group<impl TestBroker>,
    database: impl AsyncFn() -> Fixture<DB>,
) {
    let fixture = database().await;
    let running = group.start(&fixture);
    group.send("Happened", 1).await;
    fixture.run_sql(BACKUP).await;
    group.send("Happened", 2).await;
    group.send("Skipped", 2).await;
    running.crash().await;
    fixture.end_leases().await;
    fixture.run_sql(&format!("{RESTORE}; {FORGET_MARKS}")).await;

    let running = group.start(&fixture);
    wait_for_health(&running, LOST).await;
    group.send("Happened", 3).await;
    running.stop().await.unwrap();
    assert_eq!(counts(&fixture).await, (40, 1));

    let (operations, note) = (
        fixture.outbox.operations(),
        Note::new("ada", "not needed").unwrap(),
    );
    let accepted = operations.resolve_incident(
        IncidentKind::LostCommits,
        Resolution::Accept,
        Mode::Apply(note),
    );
    accepted.await.unwrap();
    fixture.run_sql(FORGET_MARKS).await;
    group.run(&fixture, 4).await;
    assert_eq!(counts(&fixture).await, (60, 0));
}

pub async fn a_crash_a_backlog_and_a_new_event_type_are_no_loss<DB: TestDatabase>(
    mut group: Group<impl TestBroker>,
    database: impl AsyncFn() -> Fixture<DB>,
) {
    let fixture = database().await;
    let running = group.start(&fixture);
    group.send("Happened", 1).await;
    // The same keys with other ids.
    group.send("Happened", 1).await;
    group.send("Refunded", 1).await;
    running.crash().await;
    fixture.end_leases().await;
    group.consumers = &["inboxes", "inboxes-refunds"];
    for sequence in [2, 4] {
        fixture.run_sql(FORGET_MARKS).await;
        publish_of_each(&group.broker, "Happened", sequence).await;
        group.run(&fixture, sequence + 1).await;
    }
    assert_eq!(counts(&fixture).await, (100, 0));
}

pub async fn a_moved_database_is_reported_only_if_it_lacks_messages<DB: TestDatabase>(
    group: Group<impl TestBroker>,
    database: impl AsyncFn() -> Fixture<DB>,
) {
    let fixture = database().await;
    group.run(&fixture, 1).await;
    fixture.run_sql(CHANGE_IDENTITY).await;
    group.run(&fixture, 2).await;
    fixture
        .run_sql(&format!(
            "{CHANGE_IDENTITY}; {OLDER_RELEASE}; {BACKUP}; {FORGET_MARKS}"
        ))
        .await;
    group.run(&fixture, 3).await;
    assert_eq!(counts(&fixture).await, (60, 0));

    fixture.run_sql(RESTORE).await;
    let running = group.start(&fixture);
    wait_for_health(&running, LOST).await;
    running.stop().await.unwrap();
}

pub async fn a_database_that_is_replaced_after_a_crash_is_reported<DB: TestDatabase>(
    group: Group<impl TestBroker>,
    database: impl AsyncFn() -> Fixture<DB>,
) {
    let fixture = database().await;
    let running = group.start(&fixture);
    group.send("Happened", 1).await;
    running.crash().await;
    fixture.run_sql(CHANGE_IDENTITY).await;
    let running = group.start(&fixture);
    wait_for_health(&running, LOST).await;
    running.stop().await.unwrap();
}

pub async fn a_second_database_takes_nothing_while_the_first_reads<
    B: TestBroker,
    DB: TestDatabase,
>(
    group: Group<B>,
    database: impl AsyncFn() -> Fixture<DB>,
) {
    let (first, second) = (database().await, database().await);
    // The second database is older, but has read in another namespace.
    Group::<B>::new().run(&second, 9).await;
    let owner = group.start(&first);
    group.send("Happened", 1).await;
    let other = group.start(&second);
    wait_for_health(&other, REFUSED).await;
    group.send("Happened", 2).await;
    other.stop().await.unwrap();
    owner.stop().await.unwrap();
    assert_eq!(
        [counts(&first).await, counts(&second).await],
        [(40, 0), (20, 0)]
    );
}

pub async fn the_first_database_takes_its_group_back_and_reports_the_loss<DB: TestDatabase>(
    group: Group<impl TestBroker>,
    database: impl AsyncFn() -> Fixture<DB>,
) {
    let (first, second) = (database().await, database().await);
    group.run(&first, 1).await;
    let other = group.start(&second);
    group.send("Happened", 2).await;
    let owner = group.start(&first);
    wait_for_health(&owner, "another database has taken").await;
    wait_for_health(&other, REFUSED).await;
    other.stop().await.unwrap();
    group.send("Happened", 3).await;
    owner.stop().await.unwrap();
    assert_eq!(
        [counts(&first).await, counts(&second).await],
        [(40, 1), (20, 0)]
    );
}

pub async fn an_owner_without_messages_keeps_its_group<DB: TestDatabase>(
    group: Group<impl TestBroker>,
    database: impl AsyncFn() -> Fixture<DB>,
) {
    let (first, second) = (database().await, database().await);
    let owner = group.start(&first);
    group.send("Happened", 1).await;
    // Longer than a stopped reader counts as active.
    tokio::time::sleep(std::time::Duration::from_secs(8)).await;
    let other = group.start(&second);
    wait_for_health(&other, REFUSED).await;
    other.stop().await.unwrap();
    owner.stop().await.unwrap();
    let claims = "SELECT count(*) FROM outbox_incident WHERE kind LIKE 'reader %'";
    assert_eq!(second.number(claims).await, 0);
}

/// Makes a test of each for one broker and one database.
macro_rules! inboxes_suite {
    ($backend:ident, $kit:ty, $database:path) => {
        mod inboxes {
            crate::handling::inboxes::inboxes_suite!(@tests $backend, $kit, $database,
                #[ci(nats, redis)]
                a_restore_is_reported_once_without_a_new_message,
                #[ci(nats)]
                a_crash_a_backlog_and_a_new_event_type_are_no_loss,
                #[ci(nats)]
                a_moved_database_is_reported_only_if_it_lacks_messages,
                #[ci(nats)]
                a_database_that_is_replaced_after_a_crash_is_reported,
                #[ci(nats, redis)]
                a_second_database_takes_nothing_while_the_first_reads,
                #[slow]
                the_first_database_takes_its_group_back_and_reports_the_loss,
                #[slow]
                an_owner_without_messages_keeps_its_group,
            );
        }
    };
    (@tests $backend:ident, $kit:ty, $database:path, $($(#$mark:tt)? $name:ident),+ $(,)?) => {
        outbox_tests::by_tier! { $backend: $(
            ($(#$mark)?)
            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker"]
            async fn $name() {
                let group = crate::handling::inboxes::Group::<$kit>::new();
                crate::handling::inboxes::$name(group, $database).await;
            }
        )+ }
    };
}
pub(crate) use inboxes_suite;

#[cfg(feature = "kafka")]
mod slow {
    use super::*;

    /// Kafka shares the partitions among members with the same id, and no subscription ends.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs a broker"]
    async fn kafka_reports_what_a_copy_of_the_database_has_taken() {
        let group = Group::<outbox_tests::brokers::Kafka>::new();
        let (original, copy) = (outbox_tests::sqlite().await, outbox_tests::sqlite().await);
        let same_id = "INSERT INTO inbox_group (only_row, consumer_group, registered_at) VALUES (1, 'test', 1)";
        original.run_sql(same_id).await;
        copy.run_sql(same_id).await;
        let (owner, mut sequence) = (group.start(&original), 1);
        group.send("Happened", sequence).await;
        let other = group.start(&copy);
        eventually!({
            sequence += 1;
            group.send("Happened", sequence).await;
            copy.number(INBOX).await > 0
        });
        // The first messages of the copy can be redeliveries.
        group.send("Happened", sequence + 1).await;
        other.stop().await.unwrap();
        wait_for_health(&owner, LOST).await;
        owner.stop().await.unwrap();
    }
}
