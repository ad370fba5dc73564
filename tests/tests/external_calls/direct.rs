//! On PostgreSQL, a message is parked for its call only if it must wait.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_test_support::{eventually, rng};
use outbox_tests::{
    Fixture, TestDatabase, consumer_options, on_each_database, postgres, quick, sqlite,
};

on_each_database!(
    #[slow(mysql)]
    a_burst_is_parked_in_few_commits,
);

const HANDLED: &str = "SELECT count(*) FROM inbox_message";
const PARKED: &str = "SELECT count(*) FROM outbox_parked_message";
const LINKED: &str = "SELECT count(call_id) FROM outbox_parked_message";
const UNREAD: &str = "SELECT count(*) FROM outbox_message
    WHERE event_type = 'posted' AND id > (SELECT min(position) FROM outbox_subscription)";
const LANES: &str = "SELECT count(*) FROM outbox_parked_lane";

#[domain_event(version = 1, name = "posted")]
struct Posted {
    number: u64,
    /// What the provider does with each request: `s` is slow, `n` not sent, `u` unknown, `p` permanent. Then it answers.
    script: String,
}

#[domain_event(version = 1)]
struct Stamped {
    receipt: u64,
}

/// The number and the key of each request, by call and aggregate.
type Requests = BTreeMap<(&'static str, String), Vec<(u64, String)>>;

#[derive(Default)]
struct Post {
    requests: Mutex<Requests>,
    gate: tokio::sync::RwLock<()>,
}

impl Post {
    async fn request(
        &self,
        name: &'static str,
        event: &Posted,
        call: &Call,
    ) -> Result<(), CallError> {
        let step = {
            let of = call.metadata().aggregate.as_ref().unwrap();
            let mut all = self.requests.lock().unwrap();
            let own = all.entry((name, of.aggregate_id.clone())).or_default();
            let earlier = own.iter().filter(|one| one.0 == event.number).count();
            own.push((event.number, call.key().to_owned()));
            event.script.chars().nth(earlier)
        };
        drop(self.gate.read().await);
        match step {
            Some('n') => Err(CallError::not_sent("connection refused")),
            Some('u') => Err(CallError::unknown("status 500")),
            Some('p') => Err(CallError::permanent("status 422")),
            Some(_) => {
                tokio::time::sleep(Duration::from_millis(60)).await;
                Ok(())
            }
            None => Ok(()),
        }
    }

    fn count(&self) -> usize {
        self.requests.lock().unwrap().values().map(Vec::len).sum()
    }
}

#[external_call(name = "post.mail", on_unknown = repeat, timeout = "1h", handler(key = "{event.number}"))]
async fn mail(event: &Posted, call: &Call, post: State<Arc<Post>>) -> Result<(), CallError> {
    post.request("mail", event, call).await
}

#[external_call(name = "post.stamp", on_unknown = retry(within = "24h"), timeout = "1h")]
async fn stamp(event: &Posted, call: &Call, post: State<Arc<Post>>) -> Result<u64, CallError> {
    post.request("stamp", event, call).await?;
    Ok(event.number + 1_000)
}

#[idempotent_handler(consumer = "post.stamp", key = "{event.number}", after = stamp)]
async fn stamped<DB: Backend>(
    event: Envelope<Posted>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(receipt): Answer<u64>,
) -> Result<(), HandlerError> {
    if event.script == "bug" {
        return Err(HandlerError::permanent("a bug"));
    }
    uow.raise(Stamped { receipt })
        .map_err(HandlerError::transient)
}

#[idempotent_handler(consumer = "post.plain", key = "{event.number}")]
async fn plain<DB: Backend>(_: Envelope<Posted>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    post: &Arc<Post>,
) -> RunningApp {
    start_with(fixture, consumers, post, consumer_options()).await
}

async fn start_with<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    post: &Arc<Post>,
    options: ConsumerOptions,
) -> RunningApp {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| consumers.contains(&name))
        .broker(DatabaseBroker::new(&fixture.outbox))
        .relay_options(quick())
        .consumer_options(options)
        .state(Arc::clone(post));
    let running = app.start().await.unwrap();
    running.started().await;
    running
}

/// Commits events, each with its aggregate, its number and its script.
async fn commit<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    events: impl IntoIterator<Item = (u64, u64, &str)>,
) {
    let first = fixture.events().await + 1;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (sequence, (aggregate, number, script)) in (first..).zip(events) {
        let script = script.to_owned();
        uow.raise_for("Letter", aggregate, sequence, Posted { number, script })
            .unwrap();
    }
    uow.commit().await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_mail_commits_its_claim_and_then_its_answer_with_its_key() {
    let (fixture, post) = (postgres().await, Arc::default());
    let app = start(&fixture, &["post.mail"], &post).await;
    commit(&fixture, [(1, 1, "")]).await;
    eventually!(app.counts().consumers.handled == 1);
    let together =
        "SELECT count(*) FROM inbox_call AS made JOIN inbox_message AS key ON key.xmin = made.xmin";
    assert_eq!(
        (
            fixture.number(together).await,
            app.counts().consumers.parked
        ),
        (1, 0)
    );
    commit(&fixture, [(1, 1, "")]).await;
    eventually!(app.counts().consumers.duplicates == 1);
    assert_eq!((post.count(), fixture.number(PARKED).await), (1, 0));
}

/// Records for each claim its transaction, and how many calls are running at its commit.
const WATCH_CLAIMS: &str = "CREATE TABLE claims (made_in xid, running bigint);
    CREATE FUNCTION watch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO claims SELECT pg_current_xact_id()::xid, count(*) FROM inbox_call WHERE state = 'running';
        RETURN NULL;
    END $$;
    CREATE CONSTRAINT TRIGGER watched AFTER INSERT ON inbox_call INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION watch()";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_backlog_has_at_most_concurrency_claims_and_shares_commits_with_answers() {
    let (fixture, post) = (postgres().await, Arc::<Post>::default());
    fixture.run_sql(WATCH_CLAIMS).await;
    let gate = post.gate.write().await;
    let _app = start(&fixture, &["post.mail"], &post).await;
    commit(&fixture, (0..200).map(|number| (number, number, ""))).await;
    eventually!(post.count() == 16);
    drop(gate);
    fixture.wait_for(HANDLED, 200).await;
    let most = fixture.number("SELECT max(running) FROM claims").await;
    assert_eq!((most, post.count()), (16, 200));
    let with_answers = "SELECT count(*) FROM claims WHERE made_in IN (SELECT xmin FROM inbox_call)";
    assert_ne!(fixture.number(with_answers).await, 0);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_only_handler_parks_no_backlog_of_slow_requests_unless_they_hang() {
    let (fixture, post) = (postgres().await, Arc::<Post>::default());
    let mut timers = Timers::STOPPED;
    timers.call_hold = Duration::from_secs(3_600);
    let options = consumer_options().timers(timers);
    let app = start_with(&fixture, &["post.mail"], &post, options).await;
    commit(&fixture, (0..100).map(|number| (number, number, "s"))).await;
    fixture.wait_for(HANDLED, 100).await;
    assert_eq!(app.counts().consumers.parked, 0);
    app.shutdown().await.unwrap();

    let _gate = post.gate.write().await;
    let _app = start(&fixture, &["post.mail"], &post).await;
    commit(&fixture, (100..140).map(|number| (number, number, ""))).await;
    fixture.wait_for(PARKED, 40).await;
}

/// Otherwise, retention could remove the answer, and a requeue would call again.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_message_whose_handler_fails_is_parked_with_its_answer() {
    let (fixture, post) = (postgres().await, Arc::default());
    let app = start(&fixture, &["post.stamp"], &post).await;
    commit(&fixture, [(1, 1, "bug")]).await;
    eventually!(app.counts().consumers.dead == 1);
    assert_eq!(fixture.number(LINKED).await, 1);
    fixture.requeue(ParkedFilter::new()).await;
    eventually!(app.counts().consumers.dead == 2);
    assert_eq!(post.count(), 1);
}

async fn a_burst_is_parked_in_few_commits<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (post, mode) = (Arc::default(), || {
        Mode::Apply(Note::new("ada", "planned").unwrap())
    });
    let app = start(&fixture, &["post.plain"], &post).await;
    fixture
        .outbox
        .pause_consumer("post.plain", mode())
        .await
        .unwrap();
    eventually!(!app.health().get().is_healthy());
    commit(&fixture, (0..200).map(|number| (number, number, ""))).await;
    fixture.wait_for(PARKED, 200).await;
    if DB::NAME == "PostgreSQL" {
        let commits = "SELECT count(DISTINCT xmin::text) FROM outbox_parked_message";
        assert!(fixture.number(commits).await <= 100);
    }
    fixture
        .outbox
        .resume_consumer("post.plain", mode())
        .await
        .unwrap();
    fixture.wait_for(HANDLED, 200).await;
    fixture.wait_for(LANES, 0).await;
    assert_eq!(app.counts().consumers.parked, 200);
}

/// Returns the requests and the stored rows. `id` writes a message id in SQL.
async fn play<DB: TestDatabase>(
    fixture: Fixture<DB>,
    events: &[(u64, u64, &str)],
    id: fn(usize) -> String,
) -> (Requests, Vec<String>) {
    commit(&fixture, events.iter().copied()).await;
    let ids = (1..=events.len()).map(|row| format!("WHEN {row} THEN {}", id(row)));
    let update = format!(
        "UPDATE outbox_message SET message_id = CASE id {} END",
        Vec::from_iter(ids).join(" ")
    );
    fixture.run_sql(&update).await;
    let post = Arc::<Post>::default();
    let app = start(&fixture, &["post.mail", "post.stamp", "post.plain"], &post).await;
    let open = "SELECT count(*) FROM outbox_parked_lane WHERE waits_for <> 'operator'";
    fixture.wait_for(UNREAD, 0).await;
    fixture.wait_for(open, 0).await;
    app.shutdown().await.unwrap();
    let rows = "SELECT consumer || ' ' || idempotency_key FROM inbox_message
        UNION ALL SELECT name || ' ' || idempotency_key || ' ' || state || ' ' || attempts || ' ' || coalesce(answer, '')
            FROM inbox_call
        UNION ALL SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = 'Stamped'
        UNION ALL SELECT consumer || ' ' || idempotency_key || ' is parked' FROM outbox_parked_message";
    let mut rows = fixture.texts(rows).await;
    rows.sort_unstable();
    (post.requests.lock().unwrap().clone(), rows)
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_request_that_hangs_delays_no_other_consumer_and_no_position() {
        let (fixture, post) = (postgres().await, Arc::<Post>::default());
        let gate = post.gate.write().await;
        let app = start(&fixture, &["post.mail", "post.plain"], &post).await;
        commit(&fixture, (0..120).map(|number| (number % 50, number, ""))).await;
        fixture.wait_for(HANDLED, 120).await;
        fixture.wait_for(PARKED, 120).await;
        fixture.wait_for(LINKED, 16).await;
        fixture.wait_for(UNREAD, 0).await;
        assert_eq!(post.count(), 16);
        drop(gate);
        fixture.wait_for(HANDLED, 240).await;
        fixture.wait_for(LANES, 0).await;
        for requests in post.requests.lock().unwrap().values() {
            assert!(
                requests.is_sorted_by(|one, next| one.0 < next.0),
                "{requests:?}"
            );
        }
        assert_eq!(post.count(), 120);
        app.shutdown().await.unwrap();
    }

    /// SQLite parks each message, and has a transaction for each step.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn shared_statements_have_the_results_of_single_transactions() {
        let (mut rng, mut events) = (rng(), Vec::new());
        for number in 0..50 {
            let script = rng
                .choice(["", "", "", "", "", "", "", "", "s", "s", "n", "us"])
                .unwrap();
            let event = (rng.u64(0..25), number, script);
            events.extend(vec![event; 1 + usize::from(rng.u8(0..8) == 0)]);
        }
        events.extend([
            (50, 200, "p"),
            (50, 201, ""),
            (51, 202, "up"),
            (52, 203, "bug"),
        ]);
        let shared = play(postgres().await, &events, |row| {
            format!("'{row:032x}'::uuid")
        })
        .await;
        let single = play(sqlite().await, &events, |row| format!("x'{row:032x}'")).await;
        assert!(shared.1.len() > 6 * 50, "{:?}", shared.1);
        assert_eq!(shared, single);
    }
}
