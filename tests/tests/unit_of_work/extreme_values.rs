//! Random and extreme numbers, times and texts are read back unchanged from events and JSON columns.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use fastrand::Rng;
use outbox_runtime::prelude::*;
use outbox_test_support::rng;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};
use time::{OffsetDateTime, PrimitiveDateTime, UtcOffset};

on_each_database!(
    events_are_published_unchanged,
    json_columns_are_loaded_unchanged
);

const SAMPLES: usize = 120;

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
struct Sample {
    integers: (i64, u64, i128, u128),
    double: f64,
    single: Option<f32>,
    time: OffsetDateTime,
    #[serde(with = "time::serde::rfc3339")]
    rfc3339: OffsetDateTime,
    duration: Duration,
    text: String,
    by_text: HashMap<String, i64>,
    set: HashSet<u64>,
}

#[domain_event(version = 1, name = "sample.taken")]
struct SampleTaken {
    number: usize,
    sample: Sample,
}

#[aggregate(table = "probe")]
struct Probe {
    id: i64,
    #[aggregate(json)]
    sample: Sample,
    root: AggregateRoot,
}

/// Sample `n` has the `n`th extreme of each type. The later ones are random.
fn sample(n: usize, rng: &mut Rng) -> Sample {
    fn pick<T: Clone>(n: usize, extremes: &[T], random: T) -> T {
        extremes.get(n).cloned().unwrap_or(random)
    }
    let time = |seconds| OffsetDateTime::from_unix_timestamp(seconds).unwrap();
    let (first, last) = (
        PrimitiveDateTime::MIN.assume_utc(),
        PrimitiveDateTime::MAX.assume_utc(),
    );
    let offset = UtcOffset::from_whole_seconds(rng.i32(-1439..1440) * 60).unwrap();
    let random_time = time(rng.i64(-60_000_000_000..250_000_000_000))
        + Duration::new(0, rng.u32(..1_000_000_000));
    let random_time = random_time.to_offset(offset);
    let doubles = [
        f64::MAX,
        f64::MIN,
        f64::MIN_POSITIVE,
        5e-324,
        -0.0,
        0.1 + 0.2,
        1e23,
    ];
    let double = Some(f64::from_bits(rng.u64(..))).filter(|double| double.is_finite());
    let singles = [f32::MAX, f32::MIN, f32::MIN_POSITIVE, 1e-45, 7.038_531e-26];
    let single = Some(f32::from_bits(rng.u32(..))).filter(|single| single.is_finite());
    let long = "é".repeat(20_000);
    let texts = [
        "",
        "\"'\\",
        "\\u0000",
        "\u{1}\n\u{7f}\u{2028}",
        "\u{feff}\u{ffff}\u{10ffff}",
        "null",
        &long,
    ];
    let text: String = (0..rng.usize(..12)).map(|_| rng.char('\u{1}'..)).collect();
    let text = pick(n, &texts, text.as_str()).to_owned();
    Sample {
        integers: (
            pick(n, &[i64::MIN, i64::MAX, (1 << 53) + 1], rng.i64(..)),
            pick(n, &[0, u64::MAX], rng.u64(..)),
            pick(n, &[i128::MIN, i128::MAX], rng.i128(..)),
            pick(n, &[0, u128::MAX], rng.u128(..)),
        ),
        double: pick(n, &doubles, double.unwrap_or_default()),
        single: pick(n, &singles.map(Some), single),
        time: pick(n, &[first, last, time(-1)], random_time),
        rfc3339: pick(n, &[time(-62_167_219_200), last, time(0)], random_time),
        duration: pick(
            n,
            &[Duration::ZERO, Duration::MAX],
            Duration::from_nanos(rng.u64(..)),
        ),
        by_text: [(text.clone(), rng.i64(..)), ("other".to_owned(), 0)].into(),
        text,
        set: (0..rng.usize(..6)).map(|_| rng.u64(..)).collect(),
    }
}

fn samples() -> Vec<Sample> {
    let mut rng = rng();
    (0..SAMPLES).map(|n| sample(n, &mut rng)).collect()
}

async fn events_are_published_unchanged<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut samples = samples();
    samples[..2]
        .iter_mut()
        .for_each(|sample| sample.text.push('\0'));
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (number, sample) in samples.iter().cloned().enumerate() {
        let event = SampleTaken { number, sample };
        // The test kit panics if the check reports a change.
        outbox_runtime::testing::event(SampleTaken {
            number,
            sample: event.sample.clone(),
        });
        match number % 2 {
            0 => uow.raise(event).unwrap(),
            _ => uow.raise_after(event, Duration::ZERO).unwrap(),
        }
    }
    uow.commit().await.unwrap();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(SAMPLES).await;
    relay.stop().await;
    assert_eq!(publisher.distinct(), SAMPLES);
    for message in publisher.taken() {
        let event = SampleTaken::decode(1, &message.payload).unwrap();
        assert_eq!(event.sample, samples[event.number]);
    }
}

async fn json_columns_are_loaded_unchanged<DB: TestDatabase + Stores<Probe>>(fixture: Fixture<DB>) {
    // MySQL's `JSON` rounds integers of 128 bits.
    let json = if DB::NAME == "MySQL" {
        "LONGTEXT"
    } else {
        "JSONB"
    };
    let table =
        format!("CREATE TABLE probe (id BIGINT PRIMARY KEY, sample {json}, version BIGINT)");
    fixture.run_sql(&table).await;
    let (samples, ids): (_, Vec<_>) = (samples(), (0..).take(SAMPLES).collect());
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (&id, sample) in ids.iter().zip(samples.clone()) {
        let root = AggregateRoot::new();
        uow.add(&mut Probe { id, sample, root }).await.unwrap();
    }
    uow.commit().await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let loaded = uow.get_many::<Probe>(&ids).await.unwrap();
    assert_eq!(loaded.len(), SAMPLES);
    for (probe, sample) in loaded.iter().zip(&samples) {
        assert_eq!(&probe.sample, sample);
    }
}
