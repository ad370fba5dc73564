//! A marker value passes through a whole service, and can't be found anywhere.

use std::collections::BTreeMap;
use std::sync::OnceLock;
use std::sync::atomic::Ordering;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};
use outbox_personal_data::{Personal, SubjectKeys};
use outbox_runtime::broker::{BrokerOptions, NatsBroker, Topics};
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::{eventually, required};
use outbox_tests::{Fixture, Log, TestDatabase, consumer_options, quick};
use sqlx::Pool;

use crate::shop::*;
use crate::{KeyDatabase, OLD, dialect, note, read};

const ADA: &str = "marker~of~ada@example.com";
const BOB: &str = "marker~of~bob@example.com";

/// What was found, by its place.
type Places = BTreeMap<String, String>;

mod slow {
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs NATS"]
    async fn a_marker_is_nowhere_on_sqlite_and_nats() {
        super::a_marker_is_nowhere(outbox_tests::sqlite().await).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL and NATS"]
async fn a_marker_is_nowhere_on_postgres_and_nats() {
    a_marker_is_nowhere(outbox_tests::postgres().await).await;
}

async fn a_marker_is_nowhere<DB: TestDatabase + Stores<Customer>>(fixture: Fixture<DB>) {
    let log = trace_log();
    create_tables(&fixture).await;
    let database = KeyDatabase::<DB>::new().await;
    let keys = SubjectKeys::new(database.store(&[OLD]).await);
    let observer = Observer::default();
    observer.audit_fails.store(true, Ordering::SeqCst);
    let (url, namespace) = (
        required("OUTBOX_TEST_NATS_URL"),
        format!("t{}", fastrand::u64(..)),
    );
    let options = BrokerOptions::new().topics(Topics::new(&namespace).unwrap());
    let app = app(&fixture, &keys, &observer)
        .broker(NatsBroker::new(&url, options).unwrap())
        .relay_options(quick())
        .consumer_options(consumer_options());
    let running = app.start().await.unwrap();
    running.started().await;

    register(&fixture, &keys, "ada", ADA).await;
    register(&fixture, &keys, "bob", BOB).await;
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    fixture.wait_for(dead, 2).await;
    let handled = "SELECT count(*) FROM inbox_message WHERE consumer IN ('welcome', 'reminder')";
    fixture.wait_for(handled, 4).await;
    let seen = |step: &str, ada: &str| [format!("{step} ada {ada}"), format!("{step} bob {BOB}")];
    assert_eq!(
        observer.take(),
        [seen("call", ADA), seen("reminder", ADA)].concat()
    );

    let mut places = operators_output(&fixture).await;
    places.extend(tables(&fixture.pool).await);
    // Each customer has four published events.
    let retention = Retention::new().outbox(Keep::for_age(Duration::ZERO));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention.archive()).unwrap();
    let archived = "SELECT count(*) FROM outbox_message_archive";
    eventually!(cleaner.clean_once().await.is_ok() && fixture.number(archived).await >= 6);
    let later = tables(&fixture.pool).await.into_iter();
    places.extend(later.map(|(table, rows)| (format!("later {table}"), rows)));
    places.extend(tables(&database.pool).await);
    places.insert("broker".to_owned(), messages(&url, &namespace).await);

    let before = decrypt_all(&keys, &places).await;
    for place in [
        "customers",
        "outbox_message",
        "outbox_scheduled",
        "outbox_parked_message",
        "inbox_saga",
        "inbox_call",
        "later outbox_message_archive",
        "broker",
        "shown messages",
        "shown sagas",
    ] {
        for marker in [ADA, BOB] {
            assert!(before[place].contains(&Some(marker.to_owned())), "{place}");
        }
    }

    keys.erase("ada", note()).await.unwrap();
    let mut expected = before;
    for value in expected.values_mut().flatten() {
        value.take_if(|value| value == ADA);
    }
    assert_eq!(decrypt_all(&keys, &places).await, expected);
    let other_service = SubjectKeys::new(database.store(&[OLD]).await);
    assert_eq!(decrypt_all(&other_service, &places).await, expected);

    observer.audit_fails.store(false, Ordering::SeqCst);
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 2);
    let audited = "SELECT count(*) FROM inbox_message WHERE consumer = 'audit'";
    fixture.wait_for(audited, 2).await;
    assert_eq!(observer.take(), seen("audit", "erased"));
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (id, value) in [("ada", None), ("bob", Some(BOB))] {
        let customer: Customer = uow.get(&id.to_owned()).await.unwrap();
        for column in [
            &customer.email,
            customer.phone.as_ref().unwrap(),
            &customer.aliases[1],
        ] {
            assert_eq!(read(&keys, column).await.as_deref(), value);
        }
    }
    uow.rollback().await.unwrap();
    running.shutdown().await.unwrap();

    let last = tables(&fixture.pool).await.into_iter();
    places.extend(last.map(|(table, rows)| (format!("last {table}"), rows)));
    places.insert("log".to_owned(), log.text());
    for place in ["log", "outbox_parked_attempt", "shown messages"] {
        assert!(places[place].contains("Some(Decrypted(..))"), "{place}");
    }
    assert!(places["log"].contains("TRACE") && places["log"].contains("personal_key"));
    let master_key = hex::decode(OLD).unwrap();
    for spelling in [spellings(b"marker~of~"), spellings(&master_key)].concat() {
        for (place, text) in &places {
            assert!(!text.contains(&spelling), "{place} contains {spelling}");
        }
    }
}

/// Adds a customer with two scheduled events: one that is soon due, and one that stays in its table.
async fn register<DB>(fixture: &Fixture<DB>, keys: &SubjectKeys, id: &str, value: &str)
where
    DB: TestDatabase + Stores<Customer>,
{
    let key = keys.of(id).await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (uow.add(&mut Customer::register(id, &key, value)).await).unwrap();
    for wait in [Duration::from_millis(1), Duration::from_secs(3_600)] {
        let (id, email) = (id.to_owned(), key.encrypt(value).unwrap());
        uow.raise_after(ReminderDue { id, email }, wait).unwrap();
    }
    uow.commit().await.unwrap();
}

/// Records all threads and all crates.
fn trace_log() -> &'static Log {
    static LOG: OnceLock<Log> = OnceLock::new();
    LOG.get_or_init(|| {
        let log = Log::default();
        let writer = log.clone();
        let subscriber = tracing_subscriber::fmt()
            .with_max_level(tracing::Level::TRACE)
            .with_writer(move || writer.clone());
        tracing::subscriber::set_global_default(subscriber.finish()).unwrap();
        log
    })
}

/// All rows of all tables. Binary columns are in hex.
async fn tables<DB: TestDatabase>(pool: &Pool<DB>) -> Places {
    let queries = dialect::<DB, _>(
        "SELECT 'SELECT ' || group_concat('quote(\"' || c.name || '\")', ' || '' '' || ') || ' FROM ' || t.name
         FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' GROUP BY t.name",
        "SELECT 'SELECT ROW(' || tablename || '.*)::text FROM ' || tablename
         FROM pg_tables WHERE schemaname = 'public'",
    );
    let mut tables = Places::new();
    for query in DB::texts(pool, queries).await {
        let (_, table) = query.rsplit_once("FROM ").unwrap();
        tables.insert(table.to_owned(), DB::texts(pool, &query).await.join("\n"));
    }
    tables
}

/// Subjects, headers and bodies of the eight events in the stream.
async fn messages(url: &str, namespace: &str) -> String {
    let jetstream = async_nats::jetstream::new(async_nats::connect(url).await.unwrap());
    let stream = jetstream.get_stream(format!("{namespace}_events")).await;
    let mut stream = stream.unwrap();
    eventually!(stream.info().await.unwrap().state.last_sequence == 8);
    let mut text = String::new();
    for sequence in 1..=8 {
        let message = stream.get_raw_message(sequence).await.unwrap();
        let body = String::from_utf8_lossy(&message.payload);
        text += &format!("{} {:?} {body}\n", message.subject, message.headers);
    }
    text
}

/// The JSON has the payloads and states that `--show-payload` prints.
async fn operators_output<DB: TestDatabase>(fixture: &Fixture<DB>) -> Places {
    fn show(value: &(impl serde::Serialize + std::fmt::Debug)) -> String {
        format!("{value:?} {}\n", serde_json::to_string(value).unwrap())
    }
    let operations = fixture.outbox.operations();
    let (mut messages, mut sagas) = (String::new(), String::new());
    let filter = ParkedFilter::new();
    let page = operations.list_messages(&filter, None, 100).await.unwrap();
    for message in &page.messages {
        messages += &show(&operations.show_message(message.id).await.unwrap());
    }
    for id in ["ada", "bob"] {
        sagas += &show(&operations.show_saga("onboarding", id).await.unwrap());
    }
    let lists = [
        show(&page),
        show(&operations.status().await.unwrap()),
        show(&operations.message_causes(100).await.unwrap()),
        show(&operations.list_calls(None, 100).await.unwrap()),
    ];
    Places::from([
        ("shown messages".to_owned(), messages),
        ("shown sagas".to_owned(), sagas),
        ("shown lists".to_owned(), lists.concat()),
    ])
}

/// Decrypts each value in each place.
async fn decrypt_all(keys: &SubjectKeys, places: &Places) -> BTreeMap<String, Vec<Option<String>>> {
    let mut all = BTreeMap::new();
    for (place, text) in places {
        let mut values = Vec::new();
        for (start, _) in text.match_indices("pd1.") {
            let value: Personal<String> = text[start..start + 176].parse().unwrap();
            values.push(read(keys, &value).await);
        }
        all.insert(place.clone(), values);
    }
    all
}

/// The bytes as text, as hex, as a list of numbers, and as base64 at each offset of a longer text.
fn spellings(bytes: &[u8]) -> Vec<String> {
    let mut all = vec![
        String::from_utf8_lossy(bytes).into_owned(),
        hex::encode(bytes),
        hex::encode_upper(bytes),
        format!("{bytes:?}").trim_matches(['[', ']']).to_owned(),
    ];
    for skipped in 0..3 {
        let rest = &bytes[skipped..];
        let whole_groups = &rest[..rest.len() / 3 * 3];
        all.extend([STANDARD_NO_PAD, URL_SAFE_NO_PAD].map(|engine| engine.encode(whole_groups)));
    }
    all
}

#[test]
fn the_search_finds_an_encoded_marker_at_each_offset() {
    let spellings = spellings(b"marker~of~");
    for prefix in ["", "a", "ab"] {
        let text = format!("{prefix}{ADA}");
        for encoded in [
            STANDARD_NO_PAD.encode(&text),
            URL_SAFE_NO_PAD.encode(&text),
            hex::encode_upper(&text),
            format!("{:?}", text.as_bytes()),
        ] {
            assert!(
                spellings.iter().any(|one| encoded.contains(one)),
                "{encoded}"
            );
        }
    }
}
