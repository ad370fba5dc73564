//! Jobs are cancelled at random moments, while their workers are killed.

use std::collections::BTreeMap;
use std::env;
use std::process::Stdio;

use futures_util::future::{join, join_all};
use outbox_test_support::next_rng;
use sqlx::Pool;
use tokio::process::{Child, Command};
use tokio::time::sleep;

use super::*;

on_each_database!(
    #[mysql]
    a_cancelled_job_and_its_effect_never_occur_together
);

const URL: &str = "JOBS_DATABASE_URL";
const JOBS: i64 = 240;
const CONSUMERS: [&str; 4] = [
    "lottery.own",
    "lottery.shared",
    "lottery.job",
    "lottery.payment",
];

#[domain_event(version = 1, name = "lottery.drawn")]
struct Drawn {
    number: i64,
    millis: u64,
}

#[domain_event(version = 1, name = "lottery.effect")]
struct Effect {
    of: String,
}

/// Commits an effect at once, as a provider would.
type Provider =
    Arc<dyn Fn(Effect) -> futures_util::future::BoxFuture<'static, Result<()>> + Send + Sync>;

impl Drawn {
    async fn work(&self, consumer: &str) -> Effect {
        sleep(Duration::from_millis(self.millis)).await;
        let of = format!("{consumer} {}", self.number);
        Effect { of }
    }
}

#[idempotent_handler(consumer = "lottery.own", key = "{message_id}")]
async fn own<DB: Backend>(event: &Drawn, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.connection().await?;
    uow.raise(event.work("lottery.own").await)
}

/// Under load on PostgreSQL, it runs before its key is reserved.
#[idempotent_handler(consumer = "lottery.shared", key = "{message_id}")]
async fn shared<DB: Backend>(event: &Drawn, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.raise(event.work("lottery.shared").await)
}

#[external_call(name = "lottery.job", on_unknown = repeat, timeout = "1m", concurrency = 4, handler)]
async fn job(event: &Drawn, provider: State<Provider>) -> Result<(), CallError> {
    let effect = provider(event.work("lottery.job").await);
    effect.await.map_err(CallError::unknown)
}

#[external_call(name = "lottery.payment", on_unknown = retry(within = "1h"), timeout = "2s", concurrency = 4, handler(key = "{message_id}"))]
async fn payment(event: &Drawn, _: &Call, provider: State<Provider>) -> Result<(), CallError> {
    let effect = provider(event.work("lottery.payment").await);
    effect.await.map_err(CallError::unknown)
}

#[tokio::test]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    async fn run<DB: Backend>(url: &str) {
        let open = async || Outbox::new("test", Pool::<DB>::connect(url).await.unwrap());
        let (outbox, outside) = (open().await, open().await);
        let provider: Provider = Arc::new(move |effect| {
            let outside = outside.clone();
            Box::pin(async move {
                let mut uow = outside.begin(MessageContext::new()).await?;
                uow.raise(effect)?;
                uow.commit().await
            })
        });
        let mut timers = outbox_tests::always_sharing(Timers::default());
        timers.call_claim = Duration::from_secs(3);
        let options = consumer_options().lease(Duration::from_secs(1));
        let mut states = States::default();
        states.insert(provider);
        let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(&outbox))
            .select_consumers(|name| CONSUMERS.contains(&name))
            .with_states(states)
            .with_options(options.timers(timers));
        consumer.run_until(std::future::pending()).await.unwrap();
    }
    let url = env::var(URL).unwrap();
    match url.starts_with("sqlite") {
        true => run::<sqlx::Sqlite>(&url).await,
        #[cfg(feature = "mysql")]
        false if url.starts_with("mysql") => run::<sqlx::MySql>(&url).await,
        false => run::<sqlx::Postgres>(&url).await,
    }
}

fn start(url: &str) -> Child {
    let mut command = Command::new(env::current_exe().unwrap());
    command.args([
        "--ignored",
        "--nocapture",
        "--exact",
        "jobs::kills::child_process",
    ]);
    let command = command.env(URL, url).stdout(Stdio::null());
    command.kill_on_drop(true).spawn().unwrap()
}

/// Enqueues a job for each consumer, and cancels some of them. Returns each with the committed answer.
async fn play<DB: TestDatabase>(
    outbox: &Outbox<DB>,
    number: i64,
    rng: &mut fastrand::Rng,
) -> Vec<(String, JobHandle, Option<CancelOutcome>)> {
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let millis = rng.u64(0..20);
    let event = Drawn { number, millis };
    uow.raise_for("Row", number % 8, number, event).unwrap();
    let mut jobs =
        CONSUMERS.map(|name| (format!("{name} {number}"), uow.job_for(name).unwrap(), None));
    uow.commit().await.unwrap();
    rng.shuffle(&mut jobs);
    for (_, job, answer) in jobs.iter_mut().take(3) {
        sleep(Duration::from_millis(rng.u64(0..60))).await;
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        let outcome = uow.cancel_job(job).await;
        sleep(Duration::from_millis(rng.u64(0..15))).await;
        match outcome {
            Ok(outcome) if rng.u8(0..5) > 0 => {
                uow.commit().await.unwrap();
                *answer = Some(outcome);
            }
            // A slow machine can keep a lock for too long.
            Err(error) if !error.is_transient() => panic!("{error:?}"),
            _ => uow.rollback().await.unwrap(),
        }
    }
    jobs.into()
}

async fn a_cancelled_job_and_its_effect_never_occur_together<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (outbox, url) = (&fixture.outbox, &fixture.url);
    let mut workers = [start(url), start(url)];
    (fixture.wait_for("SELECT count(*) FROM outbox_lease", 2)).await;
    let users = join_all((0..8).map(async |user| {
        let (mut rng, mut jobs) = (next_rng(), Vec::new());
        for number in (1..=JOBS).filter(|number| number % 8 == user) {
            jobs.extend(play(outbox, number, &mut rng).await);
        }
        jobs
    }));
    let kills = async {
        let (mut rng, drawn) = (
            next_rng(),
            "SELECT count(*) FROM outbox_message WHERE event_type = 'lottery.drawn'",
        );
        for kill in 1..=3 {
            let at = kill * JOBS / 4 + rng.i64(0..JOBS / 8);
            eventually!(fixture.number(drawn).await >= at);
            // Dropping a worker kills it.
            workers[rng.usize(0..2)] = start(url);
        }
    };
    let jobs = join(users, kills).await.0.concat();
    (fixture.wait_for("SELECT count(*) FROM inbox_message", 4 * JOBS)).await;
    // After the last event of each aggregate, no earlier one can run.
    for user in 0..8 {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        let (number, millis) = (JOBS + 1 + user, 0);
        (uow.raise_for("Row", user, number, Drawn { number, millis })).unwrap();
        uow.commit().await.unwrap();
    }
    (fixture.wait_for("SELECT count(*) FROM inbox_message", 4 * (JOBS + 8))).await;
    fixture.wait_for(PARKED, 0).await;

    let effects = "SELECT CAST(payload ->> 'of' AS TEXT) FROM outbox_message WHERE event_type = 'lottery.effect'";
    let effects = fixture.texts(effects).await;
    let statuses = outbox.job_statuses(jobs.iter().map(|job| &job.1)).await;
    let mut answers = BTreeMap::<_, u32>::new();
    for ((name, _, answer), status) in jobs.iter().zip(statuses.unwrap()) {
        let count = effects.iter().filter(|effect| *effect == name).count();
        let is_call = name.starts_with("lottery.job") || name.starts_with("lottery.payment");
        let is_right = match (answer, status.state) {
            (Some(CancelOutcome::Cancelled), JobState::Cancelled) => count == 0,
            (Some(CancelOutcome::Stopping), JobState::Cancelled) => name.starts_with("lottery.job"),
            (Some(CancelOutcome::TooLate) | None, JobState::Done) => {
                count == 1 || is_call && count > 1
            }
            _ => false,
        };
        assert!(is_right, "{name}: {answer:?}, {status:?}, {count} effects");
        *answers.entry(format!("{answer:?}")).or_default() += 1;
    }
    println!("{answers:?}");
    assert!(answers.contains_key("Some(Cancelled)"), "{answers:?}");
}
