use tokio::time::advance;

use super::*;

const WINDOW: Duration = Duration::from_millis(500);

/// The consumers are named by their indexes.
fn leave(millis: &[u64], all_may_leave: bool) -> String {
    let all = millis.iter().enumerate();
    let all = all.map(|(index, &time)| (index.to_string(), Duration::from_millis(time)));
    Vec::from_iter(leaving(&all.collect(), all_may_leave)).join(" ")
}

#[test]
fn the_busy_consumers_leave_unless_nobody_gains() {
    assert_eq!(leave(&[2_000], false), "");
    assert_eq!(leave(&[0, 0], false), "");
    assert_eq!(leave(&[900, 1_000, 300], false), "");
    assert_eq!(leave(&[0, 2_000], false), "1");
    assert_eq!(leave(&[400, 2_000], false), "1");
    assert_eq!(leave(&[200, 2_000, 199, 0], false), "0 1");
    assert_eq!(leave(&[0], true), "");
    assert_eq!(leave(&[100, 100], true), "0 1");
}

#[tokio::test(start_paused = true)]
async fn only_events_that_wait_for_a_whole_window_are_a_backlog() {
    let mut timer = BacklogTimer::default();
    // Many pass quickly, beside some that a long job holds back.
    for _ in 0..20 {
        assert!(!timer.has_elapsed(5_000 + TOLERATED_EVENTS, TOLERATED_EVENTS, WINDOW));
        advance(WINDOW / 2).await;
        timer.finished(5_000);
    }
    assert!(!timer.has_elapsed(200, TOLERATED_EVENTS, WINDOW));
    timer.finished(200 - TOLERATED_EVENTS - 1);
    advance(WINDOW / 2).await;
    assert!(!timer.has_elapsed(200, TOLERATED_EVENTS, WINDOW));
    advance(WINDOW / 2).await;
    assert!(timer.has_elapsed(200, TOLERATED_EVENTS, WINDOW));
    assert!(!timer.has_elapsed(200, TOLERATED_EVENTS, WINDOW));
}
