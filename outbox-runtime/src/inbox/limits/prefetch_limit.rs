use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use crate::domain::Message;

/// The unit of the size limit. A permit for each byte could exceed the maximum of a semaphore.
const KIB: usize = 1 << 10;

/// Maximum number of slots that one call waits for, and the time limit.
const MAX_REFILL: usize = 64;
const REFILL_TIMEOUT: Duration = Duration::from_millis(4);
/// A call waits for several slots only if this number of calls found a free slot since the last
/// wait. Every 16th wait is for several slots in any case.
const MIN_GAIN: u32 = 4;
const RETRY_EVERY: u32 = 16;

/// Limits the number of lanes with messages that are received and not finished, and the size of these messages.
pub(crate) struct PrefetchLimit {
    messages: Arc<Semaphore>,
    kib: Arc<Semaphore>,
    max_kib: u32,
    /// The number of slots to wait for when all are in use, so that not every finished message
    /// wakes the reader.
    refill: u32,
    /// The number of calls that found a free slot since the last wait.
    gained: AtomicU32,
    waits: AtomicU32,
}

/// The permits for the lane of a message and for the message's size. Dropping them makes room for others.
pub(crate) type PrefetchSlot = (OwnedSemaphorePermit, OwnedSemaphorePermit);

impl PrefetchLimit {
    pub(crate) fn new(messages: usize, bytes: usize) -> Self {
        let max_kib = u32::try_from(bytes.div_ceil(KIB)).unwrap_or(u32::MAX);
        let permits = usize::try_from(max_kib).unwrap_or(usize::MAX);
        Self {
            messages: Arc::new(Semaphore::new(messages.min(Semaphore::MAX_PERMITS))),
            kib: Arc::new(Semaphore::new(permits.min(Semaphore::MAX_PERMITS))),
            max_kib,
            refill: u32::try_from((messages / 8).min(MAX_REFILL)).unwrap_or_default(),
            gained: AtomicU32::new(0),
            waits: AtomicU32::new(0),
        }
    }

    /// Waits until another message may be received. Call [`reserve_size`](Self::reserve_size) when its size is known.
    ///
    /// The semaphores are never closed, so it always returns a permit.
    pub(crate) async fn acquire(&self) -> Option<OwnedSemaphorePermit> {
        if let Ok(slot) = Arc::clone(&self.messages).try_acquire_owned() {
            self.gained.fetch_add(1, Ordering::Relaxed);
            return Some(slot);
        }
        if self.should_refill() {
            let slots = Arc::clone(&self.messages).acquire_many_owned(self.refill);
            if let Ok(slots) = timeout(REFILL_TIMEOUT, slots).await {
                // The others are dropped, so the next calls find them free.
                return slots.ok()?.split(1);
            }
        }
        Arc::clone(&self.messages).acquire_owned().await.ok()
    }

    /// Whether to wait for several slots. If slow lanes use most of them, they become free one
    /// by one, and waiting for several only costs time.
    fn should_refill(&self) -> bool {
        let gained = self.gained.swap(0, Ordering::Relaxed);
        let waits = self.waits.fetch_add(1, Ordering::Relaxed);
        self.refill > 1 && (gained >= MIN_GAIN || waits.is_multiple_of(RETRY_EVERY))
    }

    /// Waits until the message fits into the size limit. A message above the limit waits until it
    /// is the only one.
    pub(crate) async fn reserve_size(
        &self,
        slot: OwnedSemaphorePermit,
        message: &Message,
    ) -> Option<PrefetchSlot> {
        let headers = message.metadata.headers.iter();
        let headers: usize = headers.map(|(name, value)| name.len() + value.len()).sum();
        let bytes = message.payload.len().saturating_add(headers);
        // Many empty messages can wait in one lane, so they count, too.
        let kib = bytes.div_ceil(KIB).max(1);
        let kib = u32::try_from(kib).unwrap_or(u32::MAX).min(self.max_kib);
        let kib = Arc::clone(&self.kib).acquire_many_owned(kib).await.ok()?;
        Some((slot, kib))
    }
}

#[cfg(test)]
mod tests;
