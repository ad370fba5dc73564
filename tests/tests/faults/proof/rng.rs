use std::time::Duration;

use fastrand::Rng;

/// Returns true with a probability of `times` per mille.
pub(crate) fn per_mille(rng: &mut Rng, times: u32) -> bool {
    rng.u32(0..1000) < times
}

/// Sleeps for a random time.
pub(crate) async fn pause(rng: &mut Rng, at_most_micros: u64) {
    tokio::time::sleep(Duration::from_micros(rng.u64(0..=at_most_micros))).await;
}
