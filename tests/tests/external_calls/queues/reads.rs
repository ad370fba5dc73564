//! How many rows and statements a list of jobs and the choice of a queue need beside many other jobs.

use outbox_runtime::jobs::JobId;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_tests::RoundTrips;

use super::*;
use crate::counted::Counted;

on_each_database!(
    #[mysql]
    a_page_a_job_and_a_choice_read_no_more_rows_beside_2_000_jobs,
);

const PLACES: &str =
    include_str!("../../../../outbox-runtime/src/store/workflows/sql/queue_places.sql");
const KEYS: &str =
    include_str!("../../../../outbox-runtime/src/store/workflows/sql/queue_keys.sql");
const LANES: &str =
    include_str!("../../../../outbox-runtime/src/store/workflows/sql/queue_lanes.sql");
/// The statements that find a parked message by its id, with their arguments after the consumer.
const LOOKUPS: [(&str, &[&str]); 4] = [
    (
        include_str!("../../../../outbox-runtime/src/store/workflows/sql/call_parked.sql"),
        &[NO_ID],
    ),
    (
        include_str!("../../../../outbox-runtime/src/store/parking/sql/failure_add.sql"),
        &[NO_ID, "NULL", "true", "true"],
    ),
    (
        include_str!("../../../../outbox-runtime/src/store/parking/sql/parked_finish.sql"),
        &[NO_ID],
    ),
    (
        include_str!("../../../../outbox-runtime/src/store/parking/sql/park_check.sql"),
        &["'key'", NO_ID, "NULL"],
    ),
];
const NO_ID: &str = "'00000000-0000-4000-8000-000000000000'";

/// The owner whose jobs are read. Its customer is `small`.
const OWNER: i64 = 7;
/// The owner of the customer `large`.
const OTHER: i64 = 8;

/// Returns the id of the last job.
async fn enqueue<DB: Backend>(
    outbox: &Outbox<DB>,
    owner: i64,
    customer: &str,
    jobs: i64,
) -> JobId<fair> {
    let (mut uow, mut last) = (outbox.begin(MessageContext::new()).await.unwrap(), None);
    for number in 0..jobs {
        last = Some(
            uow.enqueue::<fair>(owner, asked(customer, number))
                .await
                .unwrap(),
        );
    }
    uow.commit().await.unwrap();
    last.unwrap()
}

/// Runs a worker until all jobs are parked. It finishes none, and leaves the places of those that it has started.
async fn park<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let runs = Runs::new();
    let running = worker(&fixture.outbox, "queue.fair", &runs);
    fixture.wait_for(PARKED, fixture.events().await).await;
    runs.wait_for_starts(2).await;
    drop(running.stop().await);
}

/// Parks more than a page of the owner's jobs, and a few others. Returns one of the owner's.
async fn add_few<DB: TestDatabase>(fixture: &Fixture<DB>) -> JobId<fair> {
    let id = enqueue(&fixture.outbox, OWNER, "small", 60).await;
    enqueue(&fixture.outbox, OTHER, "large", 10).await;
    park(fixture).await;
    id
}

/// Adds waiting jobs of another owner and key, and as many finished ones of the owner. All are newer than its active jobs.
async fn add_many<DB: TestDatabase>(fixture: &Fixture<DB>, jobs: i64) {
    enqueue(&fixture.outbox, OTHER, "large", jobs).await;
    park(fixture).await;
    enqueue(&fixture.outbox, OWNER, "finished", jobs).await;
    let key = match DB::NAME {
        "SQLite" => "hex(message_id)",
        _ => "message_id::text",
    };
    let finish = format!(
        "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
         SELECT name, {key}, message_id, 'queue.asked' FROM outbox_job WHERE payload LIKE '%finished%'"
    );
    fixture.run_sql(&finish).await;
    let retention = Retention::new().inbox(Keep::for_age(24 * HOUR));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    cleaner.clean_once().await.unwrap();
    let closed = "SELECT count(closed_at) FROM outbox_job";
    assert_eq!(fixture.number(closed).await, jobs);
}

async fn list<DB: Backend>(outbox: &Outbox<DB>, limit: usize) {
    let jobs = outbox.jobs::<fair>(MessageContext::new(), OWNER).unwrap();
    let page = jobs.list(JobState::ACTIVE, None, limit).await.unwrap();
    assert_eq!(page.len(), limit);
}

async fn get<DB: Backend>(outbox: &Outbox<DB>, id: JobId<fair>) {
    let jobs = outbox.jobs::<fair>(MessageContext::new(), OWNER).unwrap();
    assert!(jobs.get(id).await.unwrap().is_some());
}

/// The SQL that runs the statement of a file. PostgreSQL runs it with both kinds of plans.
fn statement<DB: Backend>(file: &str, arguments: &[&str]) -> String {
    let dialect = match DB::NAME {
        "SQLite" => "sqlite",
        "MySQL" => "mysql",
        _ => "postgres",
    };
    let mut sections = file
        .split("\n-- on ")
        .skip(1)
        .filter_map(|one| one.split_once('\n'));
    let (_, section) = sections.find(|one| one.0.contains(dialect)).unwrap();
    let lines = section
        .lines()
        .filter_map(|line| match line.split_once("-- only ") {
            Some((code, dialects)) => dialects.contains(dialect).then_some(code),
            None => Some(line),
        });
    let mut sql = Vec::from_iter(lines).join("\n");
    if dialect == "postgres" {
        let arguments = arguments.join(", ");
        return format!(
            "PREPARE choice AS {sql};
             SET plan_cache_mode = force_generic_plan; EXECUTE choice({arguments});
             RESET plan_cache_mode; EXECUTE choice({arguments}); DEALLOCATE choice"
        );
    }
    for (argument, number) in arguments.iter().zip(1..) {
        for sign in ['$', '?'] {
            sql = sql.replace(&format!("{sign}{number}"), argument);
        }
    }
    sql
}

/// Runs the statements of a choice, and the lookups of its job. A worker also counts parked messages on a timer, which would hide what these read.
async fn choose<DB: TestDatabase>(outbox: &Outbox<DB>) {
    let consumer = "'queue.fair'";
    let mut statements = vec![statement::<DB>(PLACES, &[consumer])];
    for key in ["''", "'large'", "'small'"] {
        statements.extend([KEYS, LANES].map(|file| statement::<DB>(file, &[consumer, key, "4"])));
    }
    // Only on SQLite can each of them run as one text.
    let lookups = if DB::NAME == "SQLite" { 4 } else { 1 };
    for (file, arguments) in &LOOKUPS[..lookups] {
        statements.push(statement::<DB>(file, &[&[consumer], *arguments].concat()));
    }
    let mut connection = outbox.pool().acquire().await.unwrap();
    for sql in statements {
        DB::run_untranslated(&mut connection, &sql).await;
    }
}

/// The reads of a page, of one job and of a choice.
async fn reads<DB: TestDatabase>(counted: &Counted<DB>, id: JobId<fair>, page: usize) -> [i64; 3] {
    let start = counted.reads().await;
    list(&counted.outbox, page).await;
    let listed = counted.reads().await;
    get(&counted.outbox, id).await;
    let found = counted.reads().await;
    choose(&counted.outbox).await;
    [
        listed - start,
        found - listed,
        counted.reads().await - found,
    ]
}

/// PostgreSQL adds the reads of other connections late, and reads a dead index entry until no transaction needs it. So
/// each measurement is repeated.
async fn assert_fixed_reads<DB: TestDatabase>(fixture: Fixture<DB>, others: i64, page: usize) {
    let counted = Counted::new(&fixture, "^(inbox|outbox)_").await;
    let id = add_few(&fixture).await;
    let mut few = [i64::MAX; 3];
    for _ in 0..3 {
        for (least, new) in few.iter_mut().zip(reads(&counted, id, page).await) {
            *least = new.min(*least);
        }
    }
    add_many(&fixture, others).await;
    let limits = few.map(|rows| rows + rows / 10 + 100);
    let is_within = |many: [i64; 3]| {
        many.into_iter()
            .zip(limits)
            .all(|(rows, limit)| rows <= limit)
    };
    eventually!(
        is_within(reads(&counted, id, page).await),
        "a page, a job and a choice read {:?} beside {others} jobs, and {few:?} beside 10",
        reads(&counted, id, page).await
    );
}

async fn a_page_a_job_and_a_choice_read_no_more_rows_beside_2_000_jobs<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    // For a larger page, PostgreSQL finds it cheaper to read such a small table.
    assert_fixed_reads(fixture, 2_000, 3).await;
}

mod slow {
    /// Parking so many jobs takes over ten minutes on MySQL.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn a_page_a_job_and_a_choice_read_no_more_rows_beside_100_000_jobs() {
        super::assert_fixed_reads(outbox_tests::postgres().await, 100_000, 50).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_page_and_a_job_need_a_fixed_number_of_statements_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    let id = add_few(&fixture).await;
    let proxy = RoundTrips::count(&fixture).await;
    let outbox = Outbox::new("test", proxy.pool.clone());
    let round_trips = async |limit| {
        list(&outbox, limit).await;
        let listed = proxy.take();
        get(&outbox, id).await;
        (listed, proxy.take())
    };
    // The first use prepares the statements.
    round_trips(1).await;
    let of_one = round_trips(1).await;
    assert_eq!(round_trips(50).await, of_one);
    add_many(&fixture, 2_000).await;
    assert_eq!(round_trips(50).await, of_one);
}

/// For some thousand jobs, compiling the statement would take longer than running it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_states_of_jobs_are_read_without_jit_and_the_connection_keeps_its_setting() {
    let fixture = outbox_tests::postgres().await;
    add_few(&fixture).await;
    let refuse_jit = "ALTER TABLE inbox_failure RENAME TO failures;
        CREATE VIEW inbox_failure AS SELECT * FROM failures WHERE 1 / (current_setting('jit') = 'off')::integer = 1";
    fixture.run_sql(refuse_jit).await;
    let outbox = Counted::new(&fixture, "").await.outbox;
    TestDatabase::run_sql(outbox.pool(), "SET jit = on").await;
    list(&outbox, 50).await;
    assert_eq!(TestDatabase::texts(outbox.pool(), "SHOW jit").await, ["on"]);
}
