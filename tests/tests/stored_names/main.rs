//! The first start of a release is compared with the stored names. The tests stage the earlier release with SQL.
#![allow(missing_docs, clippy::unwrap_used, unreachable_pub)]

mod program;

use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, Log, on_each_database};

use self::program::{Db, NAMES, Stay, add_release, book, outbox, rewrite, run_once, stage, start};

on_each_database!(
    #[slow(mysql)]
    a_dangerous_change_is_refused_until_it_is_accepted,
    #[mysql]
    a_harmless_change_passes_without_a_word,
    #[slow]
    only_the_crates_of_the_program_count,
    a_release_that_has_started_always_starts,
    #[mysql]
    without_stored_names_the_waiting_events_are_compared,
    #[slow(mysql)]
    another_prefix_must_not_leave_the_outbox_behind,
    #[ci(all)]
    the_check_of_rows_finds_a_renamed_key,
    #[ci(all)]
    the_check_fails_if_it_cannot_read_the_stored_names,
);

const OWN: &str = "stored_names";
const RELEASES: &str =
    "SELECT count(*) FROM outbox_release WHERE crate_name NOT IN ('outbox_tests', '@plain_keys')";
const CONSUMER: (&str, &str) = ("inbox_consumer", "consumer");
const SCHEDULED_TYPE: (&str, &str) = ("outbox_scheduled", "event_type");
const SCHEDULED: (&str, &str) = ("outbox_scheduled", "payload");
const WISHES: (&str, &str) = ("stays", "wishes");

/// A text in this release and in the earlier one, the column that has it too, and the argument of `accept_change`.
type Change = (
    &'static str,
    &'static str,
    Option<(&'static str, &'static str)>,
    &'static str,
);

#[rustfmt::skip]
const DANGEROUS: [Change; 17] = [
    ("fees", "charges", Some(CONSUMER), "consumer charges"),
    ("confirm", "inform", None, "call inform"),
    ("stay.booked", "stay.made", Some(("outbox_message", "event_type")), "event stay.made"),
    ("review.due", "survey.due", Some(SCHEDULED_TYPE), "event survey.due"),
    ("\"Stay\"", "\"Booking\"", None, "aggregate Booking"),
    ("percent", "discount", None, "field discount of stay.booked"),
    ("language", "locale", Some(SCHEDULED), "field locale of review.due"),
    ("floor", "storey", Some(WISHES), "field storey of stays.wishes"),
    ("ticket", "voucher", None, "field voucher of confirm"),
    (":71", ":70", None, "number 70 of stored_names::program::Season::Low"),
    ("Half", "Semi", Some(("stays", "board")), "variant Semi of stays.board"),
    (":fee", ":v1", None, "key {event.stay}:v1 of fees"),
    ("{event.stay}:fee", "{event.percent}:fee", None, "key {event.percent}:fee of fees"),
    (":reviews", ":asked", None, "key {event_type}:asked of reviews"),
    (":booked", ":made", None, "key {stay}:made of stay.booked"),
    ("no_show", "absent", Some(("inbox_saga", "timeouts")), "saga arrivals"),
    ("reminders", "mails_sent", Some(("inbox_saga", "state")), "field mails_sent of arrivals"),
];

/// Texts in this release and in the earlier one.
#[rustfmt::skip]
const HARMLESS: [(&str, &str); 10] = [
    // Added and removed fields.
    (r#""percent":["i64?",{}],"#, ""),
    (r#""percent":"#, r#""note":["text",{}],"percent":"#),
    (r#""floor":["i64?",{}],"#, ""),
    (r#""floor":"#, r#""view":["text",{}],"floor":"#),
    // Names that no row has.
    ("stay.extended", "stay.prolonged"),
    ("nights", "days"),
    ("Breakfast", "Bed"),
    ("pillows", "cushions"),
    // Names that exist only in Rust.
    (r#""ReviewDue""#, r#""SurveyDue""#),
    ("{event.stay}:fee", "{event.booking}:fee"),
];

/// The arguments of `accept_change` in a refusal.
fn ids(refusal: impl ToString) -> Vec<String> {
    let text = refusal.to_string();
    let calls = text.split(".accept_change(\"").skip(1);
    let id = |rest: &str| rest.split('"').take(1).collect();
    calls.map(id).collect()
}

async fn a_dangerous_change_is_refused_until_it_is_accepted<DB: Db>(fixture: Fixture<DB>) {
    let names = run_once(&fixture).await;
    let check = async |earlier: &str, id: &str| {
        stage(&fixture, OWN, earlier).await;
        let refusal = fixture.outbox.migrate().await.unwrap_err();
        assert!(matches!(refusal, Error::ReleaseRefused { .. }), "{refusal}");
        assert_eq!(ids(&refusal), [id], "{refusal}");
        assert_eq!(ids(start(&fixture.outbox).await.unwrap_err()), [id]);
        assert_eq!(ids(fixture.outbox.check_stored().await.unwrap()), [id]);
        assert_eq!(fixture.number(RELEASES).await, 2);
        outbox(&fixture, &[id]).migrate().await.unwrap();
        fixture.outbox.migrate().await.unwrap();
        assert_eq!(fixture.number(RELEASES).await, 3);
    };
    for (new, old, column, id) in DANGEROUS {
        if let Some(column) = column {
            rewrite(&fixture, column, new, old).await;
        }
        check(&names.replace(new, old), id).await;
        if let Some(column) = column {
            rewrite(&fixture, column, old, new).await;
        }
    }

    // Required fields that the stored rows lack. The booking is handled, but the running release raises more.
    let booked = ("outbox_message", "payload");
    rewrite(&fixture, booked, "stay", "unknown").await;
    check(
        &names.replace(r#","stay":["i64",{}]"#, ""),
        "payloads of stay.booked",
    )
    .await;
    rewrite(&fixture, SCHEDULED, "guest", "unknown").await;
    check(
        &names.replace(r#""guest":["i64",{}],"#, ""),
        "payloads of review.due",
    )
    .await;
    rewrite(&fixture, WISHES, "pillows", "unknown").await;
    check(
        &names.replace(r#","pillows":["i64",{}]"#, ""),
        "values of stays.wishes",
    )
    .await;
}

async fn a_harmless_change_passes_without_a_word<DB: Db>(fixture: Fixture<DB>) {
    let names = run_once(&fixture).await;
    let (log, _guard) = Log::record();
    for (new, old) in HARMLESS {
        assert!(names.contains(new), "{new} in {names}");
        stage(&fixture, OWN, &names.replace(new, old)).await;
        fixture.outbox.migrate().await.unwrap();
        assert_eq!(fixture.number(RELEASES).await, 3, "{old}");
    }
    stage(&fixture, OWN, "{}").await;
    fixture.outbox.migrate().await.unwrap();
    assert!(!log.text().contains("WARN"), "{}", log.text());
}

async fn only_the_crates_of_the_program_count<DB: Db>(fixture: Fixture<DB>) {
    let names = run_once(&fixture).await;
    rewrite(&fixture, CONSUMER, "fees", "charges").await;
    let renamed = names.replace("fees", "charges");

    // The crate was renamed too, and has kept other consumers.
    stage(&fixture, "former_name", &renamed).await;
    let refusal = fixture.outbox.migrate().await.unwrap_err();
    assert_eq!(ids(refusal), ["consumer charges"]);

    // A consumer of which no release has stored names can belong to this program.
    stage(&fixture, "web", "{}").await;
    fixture.outbox.migrate().await.unwrap();
    let refusal = start(&fixture.outbox).await.unwrap_err();
    assert_eq!(ids(refusal), ["consumer charges"]);
    let announced = fixture.outbox.announce_handlers(|_| true).await;
    assert_eq!(ids(announced.unwrap_err()), ["consumer charges"]);

    let others = ["mails", "reviews", "arrivals"].into_iter();
    let worker = others.fold(renamed, |names, one| names.replace(one, "other"));
    stage(&fixture, "other_worker", &worker).await;
    let app = start(&fixture.outbox).await.unwrap();
    app.shutdown().await.unwrap();
}

async fn a_release_that_has_started_always_starts<DB: Db>(fixture: Fixture<DB>) {
    let names = run_once(&fixture).await;
    let newer = names.replace("review.due", "survey.due");
    add_release(&fixture, OWN, &newer.replace("percent", "discount")).await;
    rewrite(&fixture, SCHEDULED_TYPE, "review.due", "survey.due").await;
    fixture.outbox.migrate().await.unwrap();
    let app = start(&fixture.outbox).await.unwrap();
    app.shutdown().await.unwrap();
    assert_eq!(fixture.number(RELEASES).await, 3);
}

async fn without_stored_names_the_waiting_events_are_compared<DB: Db>(fixture: Fixture<DB>) {
    book(&fixture).await;
    let forget = async || fixture.run_sql("DELETE FROM outbox_release").await;
    #[rustfmt::skip]
    let changes = [
        ("review.due", "survey.due", SCHEDULED_TYPE, "event survey.due"),
        ("language", "locale", SCHEDULED, "field locale of review.due"),
        ("percent", "discount", ("outbox_message", "payload"), "field discount of stay.booked"),
        ("Stay", "Booking", ("outbox_message", "aggregate_type"), "aggregate Booking"),
    ];
    for (new, old, column, id) in changes {
        rewrite(&fixture, column, new, old).await;
        // `migrate` has passed before the earlier release wrote the row.
        assert_eq!(ids(start(&fixture.outbox).await.unwrap_err()), [id]);
        forget().await;
        assert_eq!(ids(fixture.outbox.migrate().await.unwrap_err()), [id]);
        rewrite(&fixture, column, old, new).await;
        fixture.outbox.migrate().await.unwrap();
    }

    // An event of another program has other fields.
    rewrite(&fixture, SCHEDULED_TYPE, "review.due", "survey.due").await;
    rewrite(&fixture, SCHEDULED, "guest", "customer").await;
    forget().await;
    fixture.outbox.migrate().await.unwrap();
}

async fn another_prefix_must_not_leave_the_outbox_behind<DB: Db>(fixture: Fixture<DB>) {
    let builder = |service, prefix| Outbox::builder(service, fixture.pool.clone()).prefix(prefix);
    // The first outbox is still unused.
    (builder("test", "early_").build().unwrap().migrate().await).unwrap();
    book(&fixture).await;
    (builder("other", "other_").build().unwrap().migrate().await).unwrap();

    let second = builder("test", "new_").build().unwrap();
    assert_eq!(ids(second.migrate().await.unwrap_err()), ["second outbox"]);
    // The user's own tool creates the tables.
    for migration in second.missing_migrations().await.unwrap() {
        DB::run_untranslated(&mut *fixture.pool.acquire().await.unwrap(), &migration.sql).await;
    }
    assert_eq!(ids(start(&second).await.unwrap_err()), ["second outbox"]);

    let meant = builder("test", "new_").accept_change("second outbox");
    meant.build().unwrap().migrate().await.unwrap();
    second.migrate().await.unwrap();
}

async fn the_check_of_rows_finds_a_renamed_key<DB: Db>(fixture: Fixture<DB>) {
    let check = async |accepted: &[&str]| {
        let outbox = outbox(&fixture, accepted);
        let report = outbox.check_aggregates(MessageContext::new(), |_: &Stay| Ok(()));
        report.await.unwrap()
    };
    book(&fixture).await;
    // A key of a newer release is no rename.
    rewrite(&fixture, WISHES, "{", r#"{"view":1,"#).await;
    assert!(check(&[]).await.is_ok());
    rewrite(&fixture, WISHES, "floor", "storey").await;
    let report = check(&[]).await;
    assert!(!report.is_ok());
    assert_eq!(ids(report), ["field storey of stays.wishes"]);
    let both = ["field storey of stays.wishes", "field view of stays.wishes"];
    assert!(check(&both).await.is_ok());

    // A release with these keys has started, so this one has only removed them.
    let [names] = fixture.texts(NAMES).await.try_into().unwrap();
    let keys = r#""view":["i64",{}],"storey":["i64",{}],"floor":"#;
    add_release(&fixture, OWN, &names.replace(r#""floor":"#, keys)).await;
    assert!(check(&[]).await.is_ok());
}

async fn the_check_fails_if_it_cannot_read_the_stored_names<DB: Db>(fixture: Fixture<DB>) {
    // The check runs before the migration that adds the table.
    fixture.run_sql("DROP TABLE outbox_release").await;
    let report = fixture.outbox.check_stored().await.unwrap();
    assert!(!report.to_string().contains("outbox_release"), "{report}");

    // A row that can't be decoded causes a permanent error on each database, as a missing privilege would.
    let columns = "1 AS id, NULL AS crate_name, 1 AS hash, 1 AS declared";
    let unreadable = format!("CREATE TABLE outbox_release AS SELECT {columns}");
    fixture.run_sql(&unreadable).await;
    let error = fixture.outbox.check_stored().await.unwrap_err();
    assert!(matches!(error, Error::Database { .. }), "{error}");
}
