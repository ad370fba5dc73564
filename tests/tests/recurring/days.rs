//! A job works once, on the right day, and so does what it starts.

use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database, sqlite};

use crate::{DAY, app, at, raise};

on_each_database!(
    #[ci(all)]
    each_kind_of_tick_has_its_local_day,
    #[mysql]
    a_foreign_tick_runs_only_a_job_without_a_schedule
);

#[domain_event(version = 1)]
struct NightCame {}

#[domain_event(version = 1)]
struct FeeDue {
    customer: i64,
    day: String,
}

#[domain_event(version = 1)]
struct DayExported {
    day: String,
}

#[idempotent_handler(consumer = "night.start", key = "{message_id}")]
async fn start<DB: Backend>(tick: Envelope<NightCame>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let day = tick.metadata.local_time()?.date().to_string();
    uow.raise_after(FeeDue { customer: 7, day }, std::time::Duration::ZERO)
}

#[external_call(name = "export", on_unknown = repeat)]
async fn export(_: &NightCame, call: &Call) -> Result<String, CallError> {
    assert_ne!(call.metadata().correlation_id, "skipped");
    Ok(call.metadata().local_time().unwrap().date().to_string())
}

#[idempotent_handler(consumer = "night.export", key = "{message_id}", after = export)]
async fn exported<DB: Backend>(
    _: Envelope<NightCame>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(day): Answer<String>,
) -> Result<()> {
    uow.raise(DayExported { day })
}

#[idempotent_handler(consumer = "night-fee.daily", key = "{event.customer}:{event.day}")]
async fn daily<DB: Backend>(_: Envelope<FeeDue>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "night-fee.first", key = "{event.customer}", shared_key)]
async fn first<DB: Backend>(_: Envelope<FeeDue>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "night-fee.wrong", key = "{event_type}:{event.customer}")]
async fn wrong<DB: Backend>(_: Envelope<FeeDue>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[external_call(name = "night-fee.charge", on_unknown = repeat, handler(key = "{event.customer}"))]
async fn charge(_: &FeeDue, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[saga(id = i64)]
struct Collection {}

#[saga(consumer = "night-fee.saga", correlate = customer, after_end = ignore)]
impl Collection {
    fn due(_: &FeeDue, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::COLLECTED, DAY / 24);
        Self {}
    }

    #[timeout]
    fn collected(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

fn nightly() -> Cron {
    Cron::new("30 1 * * *", "Europe/Berlin").unwrap()
}

async fn start_job<DB: Backend>(outbox: &Outbox<DB>, consumers: &'static str) -> TestApp<DB> {
    let job = app(outbox, consumers).recurring("night", nightly(), NightCame {});
    TestApp::start_at(job, at("2027-03-27T23:10:00Z"))
        .await
        .unwrap()
}

async fn raise_by_hand<DB: Backend>(outbox: &Outbox<DB>) {
    let note = Note::new("ada", "again").unwrap();
    outbox
        .raise_schedule("night", Mode::Apply(note))
        .await
        .unwrap();
}

/// The days of the month on which both the handler and the external call have worked.
async fn days<DB: Backend>(app: &TestApp<DB>) -> String {
    app.handle_all().await.unwrap();
    let (fees, exports) = (
        app.published::<FeeDue>().unwrap(),
        app.published::<DayExported>().unwrap(),
    );
    let mut handled = Vec::from_iter(fees.iter().map(|fee| &fee.day[8..]));
    let mut called = Vec::from_iter(exports.iter().map(|export| &export.day[8..]));
    handled.sort_unstable();
    called.sort_unstable();
    assert_eq!(handled, called);
    handled.join(" ")
}

/// The last tick with a new id.
fn another_tick<DB: Backend>(app: &TestApp<DB>) -> Envelope<NightCame> {
    let mut tick = app.published::<NightCame>().unwrap().pop().unwrap();
    tick.metadata.message_id = envelope(NightCame {}).metadata.message_id;
    tick
}

async fn each_kind_of_tick_has_its_local_day<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start_job(&fixture.outbox, "night.").await;
    raise_by_hand(&fixture.outbox).await;
    assert_eq!(days(&app).await, "28");
    app.advance(3 * DAY).await.unwrap();
    assert_eq!(days(&app).await, "28 28 29 30");

    let mut of_old_version = another_tick(&app);
    assert_eq!(
        of_old_version.metadata.local_time().unwrap().to_hms(),
        (1, 30, 0)
    );
    of_old_version.metadata.headers.clear();
    app.deliver(&of_old_version).await.unwrap();
    assert_eq!(days(&app).await, "28 28 29 30 30");
    let error = envelope(NightCame {}).metadata.local_time().unwrap_err();
    assert!(error.to_string().contains("not the tick"), "{error}");
}

async fn a_foreign_tick_runs_only_a_job_without_a_schedule<DB: TestDatabase>(fixture: Fixture<DB>) {
    let own = start_job(&fixture.outbox, "night.").await;
    fixture
        .run_sql("UPDATE outbox_recurring SET producer = 'former-name'")
        .await;
    own.advance(DAY).await.unwrap();
    let [mut skipped, mut handled] = [another_tick(&own), another_tick(&own)];
    skipped.metadata.correlation_id = "skipped".into();
    (skipped.metadata.producer, handled.metadata.producer) = ("other".into(), "other".into());
    own.deliver(&skipped).await.unwrap();
    assert_eq!(days(&own).await, "28");
    own.shutdown().await.unwrap();

    let without_schedule = TestApp::start(app(&fixture.outbox, "night."))
        .await
        .unwrap();
    without_schedule.deliver(&handled).await.unwrap();
    assert_eq!(days(&without_schedule).await, "28");
}

#[tokio::test]
async fn a_key_without_the_day_gives_a_dead_letter_in_the_second_night() {
    let (fixture, (log, _guard)) = (sqlite().await, Log::record());
    let dead = "SELECT consumer FROM outbox_parked WHERE state = 'dead' ORDER BY 1";
    let app = start_job(&fixture.outbox, "night").await;
    app.advance(DAY / 2).await.unwrap();
    raise_by_hand(&fixture.outbox).await;
    assert_eq!(days(&app).await, "28 28");
    app.advance(DAY).await.unwrap();
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("shared_key"), "{error}");
    assert_eq!(
        fixture.texts(dead).await,
        ["night-fee.charge", "night-fee.wrong"]
    );
    assert!(
        log.text()
            .contains("of a recurring job can't start its saga again")
    );
}

#[tokio::test]
async fn a_tick_that_finds_its_saga_ended_is_a_dead_letter() {
    let fixture = sqlite().await;
    let fee = FeeDue {
        customer: 7,
        day: String::new(),
    };
    let job = app(&fixture.outbox, "night-fee.saga").recurring("fee", nightly(), fee);
    let app = TestApp::start_at(job, at("2027-05-01T12:00:00Z"))
        .await
        .unwrap();
    app.advance(2 * DAY).await.unwrap();
    let error = app.handle_all().await.unwrap_err().to_string();
    assert_eq!(error.matches("restartable = true").count(), 1, "{error}");
}

#[domain_event(version = 1)]
struct NudgeDue {}

#[domain_event(version = 1)]
struct MinutePassed {}

#[idempotent_handler(consumer = "nudge", key = "{message_id}")]
async fn nudge<DB: Backend>(_: Envelope<NudgeDue>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.raise_after(NudgeDue {}, 3 * DAY)
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn a_tick_each_minute_leaves_out_no_other_work_of_a_month() {
        let fixture = sqlite().await;
        let jobs = app(&fixture.outbox, "nudge")
            .recurring("night", nightly(), NightCame {})
            .recurring("poll", crate::latest("* * * * *"), MinutePassed {});
        let app = TestApp::start_at(jobs, at("2027-05-01T12:00:00Z"))
            .await
            .unwrap();
        raise(&fixture.outbox, NudgeDue {}).await;
        app.advance(31 * DAY).await.unwrap();
        app.handle_all().await.unwrap();
        assert_eq!(app.published::<NudgeDue>().unwrap().len(), 11);
        assert_eq!(app.published::<NightCame>().unwrap().len(), 31);
        let polls = app.published::<MinutePassed>().unwrap().len();
        assert!((100..200).contains(&polls), "{polls}");
    }
}
