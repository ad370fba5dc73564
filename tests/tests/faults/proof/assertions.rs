use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use outbox_runtime::{MessageId, Outbox};
use outbox_test_support::eventually;
use outbox_tests::Fixture;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::proof::recorder::{Arrival, Recorder};
use crate::proof::writers::{ProofDb, SLOW_ACCOUNT};

/// Each deposit is one event and one cent, and each opened account is one event.
pub(crate) async fn assert_events_match_state<DB: ProofDb>(fixture: &Fixture<DB>) {
    let events = fixture.events().await;
    let sum = |what| format!("SELECT CAST(sum({what}) AS BIGINT) FROM account");
    let versions = fixture.number(&sum("version")).await;
    let cents = fixture.number(&sum("cents + 1")).await;
    assert_eq!(events, versions, "committed changes and events differ");
    assert_eq!(cents, versions, "state and versions differ");
}

/// Waits until all events of the outbox have arrived.
pub(crate) async fn wait_for_all_messages<DB: ProofDb>(fixture: &Fixture<DB>, recorder: &Recorder) {
    let events = usize::try_from(fixture.events().await).unwrap();
    eventually!(
        recorder.distinct() >= events,
        "{} of {events} arrived",
        recorder.distinct()
    );
}

/// Checks repeatedly that no position has passed a message that neither arrived nor is parked.
/// Returns the number of checks.
pub(crate) async fn watch_positions<DB: ProofDb>(
    outbox: Outbox<DB>,
    recorder: Recorder,
    end: CancellationToken,
) -> usize {
    let sql = format!(
        "SELECT {} FROM outbox_message AS message \
         JOIN outbox_shard AS shard ON shard.shard = message.shard \
         WHERE message.id <= shard.position AND message.id > shard.position - 300 \
         AND NOT EXISTS (SELECT 1 FROM outbox_parked AS parked WHERE parked.log_id = message.id)",
        DB::MESSAGE_ID
    );
    let mut checks = 0;
    while !end.is_cancelled() {
        for passed in DB::texts(outbox.pool(), &sql).await {
            let arrived = recorder.has(message_id(&passed));
            assert!(arrived, "a position passed {passed}, which never arrived");
        }
        checks += 1;
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    checks
}

/// Checks that exactly the committed events arrived, each aggregate's in order. Returns how many of
/// them overtook the transaction that stayed open.
pub(crate) async fn assert_exact_delivery<DB: ProofDb>(
    fixture: &Fixture<DB>,
    recorder: &Recorder,
) -> usize {
    let log = read_log(fixture).await;
    let arrivals = recorder.arrivals();
    assert_eq!(arrivals.len(), recorder.distinct());
    assert_eq!(arrivals.len(), log.len());
    let indexes: HashMap<&Arrival, usize> = log.iter().zip(0..).collect();
    let mut overtook_slow = 0;
    for (number, arrival) in arrivals.iter().enumerate() {
        let index = indexes.get(arrival);
        let index = index.unwrap_or_else(|| panic!("{arrival:?} was never committed"));
        if arrival.aggregate_id == SLOW_ACCOUNT {
            let before = &arrivals[..number];
            let overtook = before.iter().filter(|other| indexes[other] > *index);
            overtook_slow = overtook_slow.max(overtook.count());
        }
    }
    let versions = versions(&log);
    let sequences = recorder.sequences();
    assert_eq!(sequences.len(), versions.len());
    for (aggregate, sequences) in sequences {
        let complete: Vec<i64> = (1..=versions[aggregate.as_str()]).collect();
        assert_eq!(sequences, complete, "sequences of {aggregate}");
    }
    overtook_slow
}

/// Reads the events of the outbox in the order of their ids.
async fn read_log<DB: ProofDb>(fixture: &Fixture<DB>) -> Vec<Arrival> {
    let sql = format!(
        "SELECT aggregate_id || ' ' || sequence || ' ' || {} FROM outbox_message ORDER BY id",
        DB::MESSAGE_ID
    );
    let lines = fixture.texts(&sql).await;
    let row = |line: &String| {
        let words: Vec<_> = line.split(' ').collect();
        Arrival {
            aggregate_id: words[0].to_owned(),
            sequence: words[1].parse().unwrap(),
            message_id: message_id(words[2]),
        }
    };
    lines.iter().map(row).collect()
}

/// Returns the last sequence of each aggregate. Panics if a sequence is missing.
fn versions(log: &[Arrival]) -> BTreeMap<&str, i64> {
    let mut versions: BTreeMap<&str, i64> = BTreeMap::new();
    for row in log {
        let version = versions.entry(&row.aggregate_id).or_default();
        *version += 1;
        assert_eq!(
            row.sequence, *version,
            "sequences of {} in the outbox",
            row.aggregate_id
        );
    }
    versions
}

fn message_id(text: &str) -> MessageId {
    MessageId::from_uuid(text.parse::<Uuid>().unwrap())
}
