use std::sync::atomic::{AtomicU64, Ordering};

use crate::fault::Point;

static ARRIVALS: [AtomicU64; Point::ALL.len()] = [const { AtomicU64::new(0) }; Point::ALL.len()];

/// How often this process has reached a point.
#[doc(hidden)]
#[deprecated = "use the counters of the relay or the consumer"]
pub fn arrivals(point: Point) -> u64 {
    let count = ARRIVALS.get(point as usize);
    count.map_or(0, |count| count.load(Ordering::Relaxed))
}

pub(crate) fn count_arrival(point: Point) {
    if let Some(count) = ARRIVALS.get(point as usize) {
        count.fetch_add(1, Ordering::Relaxed);
    }
}
