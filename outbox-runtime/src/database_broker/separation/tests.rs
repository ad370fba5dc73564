use std::sync::Mutex;

use tokio::time::advance;

use super::*;
use crate::lock::lock;
use crate::store::Ahead;

const WINDOW: Duration = Duration::from_millis(500);

#[derive(Default)]
struct Totals(Mutex<BusyTimes>);

impl Consumers for Totals {
    fn any_of(&self, _: &str, _: &dyn Fn(&str) -> bool) -> bool {
        true
    }

    fn is_saga(&self, _: &str) -> bool {
        false
    }

    fn busy_times(&self) -> BusyTimes {
        lock(&self.0).clone()
    }
}

fn separation(totals: &Arc<Totals>) -> Separation {
    Separation::new(Arc::<Totals>::clone(totals), WINDOW, (256, 6_400))
}

/// The consumers are named by their indexes.
fn busy(millis: &[u64]) -> BusyTimes {
    let all = millis.iter().enumerate();
    all.map(|(index, &time)| (index.to_string(), Duration::from_millis(time)))
        .collect()
}

#[test]
fn the_busy_consumers_leave_unless_nobody_gains() {
    let leave = |millis: &[u64], behind: &[&str]| {
        let mut ahead = Ahead::together(1, 0);
        ahead
            .behind
            .extend(behind.iter().map(|&one| (one.to_owned(), 0)));
        Vec::from_iter(leaving(&busy(millis), &ahead.behind).into_iter().cloned()).join(" ")
    };
    assert_eq!(leave(&[2_000], &[]), "");
    assert_eq!(leave(&[0, 0], &[]), "");
    assert_eq!(leave(&[900, 1_000, 600], &[]), "");
    assert_eq!(leave(&[0, 2_000], &[]), "1");
    assert_eq!(leave(&[400, 2_000], &[]), "1");
    assert_eq!(leave(&[200, 2_000, 199, 0], &[]), "1 0");
    assert_eq!(leave(&[0, 2_000], &["1"]), "");
    assert_eq!(leave(&[100, 2_000], &["1"]), "0");
    let many = Vec::from_iter((0..20).map(|index| 100 * index));
    assert_eq!(leave(&many, &["19"]), "18 17 16 15 14 13 12 11 10 9 8");
}

#[tokio::test(start_paused = true)]
async fn only_events_that_wait_for_a_whole_window_are_a_backlog() {
    let totals = Arc::new(Totals(Mutex::new(busy(&[7_000, 5]))));
    let mut congestion = Congestion::default();
    // Many pass quickly, beside some that a long job holds back.
    for _ in 0..20 {
        assert_eq!(
            congestion.check(5_000 + MAX_WAITING, WINDOW, &*totals),
            None
        );
        advance(WINDOW / 2).await;
        congestion.finished(5_000);
    }
    assert_eq!(congestion.check(200, WINDOW, &*totals), None);
    *lock(&totals.0) = busy(&[7_000, 2_005]);
    congestion.finished(200 - MAX_WAITING - 1);
    advance(WINDOW / 2).await;
    assert_eq!(congestion.check(200, WINDOW, &*totals), None);
    advance(WINDOW / 2).await;
    assert_eq!(
        congestion.check(200, WINDOW, &*totals),
        Some(busy(&[0, 2_000]))
    );
}

#[test]
fn the_feeds_that_are_behind_leave_a_quarter_of_the_prefetch() {
    let of = separation(&Arc::default());
    for (feeds, lanes, bytes) in [(1, 192, 4_800), (16, 12, 300), (400, 1, 12)] {
        let _tokens = Vec::from_iter((0..feeds).map(|_| of.feeds.token()));
        assert_eq!((of.room().messages, of.room().bytes), (lanes, bytes));
    }
}
