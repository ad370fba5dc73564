use super::*;
use crate::fault::Timers;

fn limits(consumers: &[&'static str], concurrency: usize) -> AllSlots {
    let (calls, sizes) = (std::iter::empty(), (concurrency, concurrency + 4));
    AllSlots::new(consumers, calls, sizes, Timers::default().stalled_after)
}

#[test]
fn a_quarter_of_the_permits_is_left_for_other_consumers() {
    for (concurrency, expected) in [(2, 1), (3, 2), (4, 3), (8, 6), (16, 12)] {
        assert_eq!(max_slots(2, concurrency), Some(expected));
    }
    assert_eq!(max_slots(1, 16), None);
    assert_eq!(max_slots(2, 1), None);
}

#[test]
fn more_consumers_can_have_more_hanging_batches() {
    let hanging = |consumers: &[&'static str]| limits(consumers, 4).hanging_batches();
    assert_eq!(hanging(&["mail"]), None);
    assert_eq!(hanging(&["mail", "stock"]), Some(3));
    assert_eq!(hanging(&["a", "b", "c", "d"]), Some(5));
}

#[test]
fn slow_handlers_leave_a_permit_as_long_as_the_pool_has_connections() {
    let limits = limits(&["a", "b", "c", "d", "healthy"], 4);
    for (consumer, extra) in [("a", 0), ("a", 0), ("a", 0), ("b", 1), ("c", 2), ("d", 2)] {
        limits.of(consumer).slow_handler_began();
        assert_eq!(limits.extra_permits(), extra);
        assert_eq!(limits.of(consumer).is_out_of_permits(), extra > 0);
        assert!(!limits.of("healthy").is_stalled());
    }
    for consumer in ["a", "a", "a"] {
        limits.of(consumer).slow_handler_ended();
    }
    assert_eq!(limits.extra_permits(), 0);
    assert!(!limits.of("b").is_stalled());
}

#[tokio::test(start_paused = true)]
async fn a_consumer_is_stalled_until_a_handler_ends() {
    let limits = limits(&["", "mail", "stock"], 4);
    let mail = limits.of("mail");
    let mut slots: Vec<_> = (0..3).filter_map(|_| mail.try_slot()).collect();
    assert_eq!(slots.len(), 3);
    assert!(mail.try_slot().is_none());
    assert!(limits.of("stock").try_slot().is_some());
    assert!(!mail.is_stalled());
    assert!(mail.wait_for_slot().await.is_none());
    assert!(mail.is_stalled());

    slots.pop();
    limits.recovered.notified().await;
    assert!(!mail.is_stalled());
    assert!(mail.wait_for_slot().await.is_some());
}

#[tokio::test(start_paused = true)]
async fn a_consumer_whose_handlers_end_is_not_stalled() {
    let limits = limits(&["mail", "stock"], 2);
    let mail = limits.of("mail");
    let slot = mail.try_slot().expect("a free slot");
    let working = async {
        for _ in 0..10 {
            tokio::time::sleep(Timers::default().stalled_after * 3 / 4).await;
            slot.handler_ended();
        }
        drop(slot);
    };
    let (waited, ()) = tokio::join!(mail.wait_for_slot(), working);
    assert!(waited.is_some());
}

#[tokio::test(start_paused = true)]
async fn slow_handlers_stall_a_consumer_even_if_some_end_in_each_second() {
    let limits = limits(&["mail", "stock"], 16);
    let mail = limits.of("mail");
    let slots: Vec<_> = std::iter::from_fn(|| mail.try_slot()).collect();
    let working = async {
        for slot in &slots {
            tokio::time::sleep(Timers::default().stalled_after * 2 / 5).await;
            slot.handler_ended();
        }
    };
    let is_stalled = tokio::select! {
        slot = mail.wait_for_slot() => slot.is_none(),
        () = working => false,
    };
    assert!(is_stalled);
}
