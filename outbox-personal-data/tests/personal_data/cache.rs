//! The cache, with a key service of the test's own and a paused clock.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use outbox_personal_data::service::{DataKey, KeyId, KeyService, KeyState, Subject};
use outbox_personal_data::{Erasure, PersonalDataError, SubjectKeys};
use outbox_runtime::dead_letters::Note;
use tokio::time::{advance, sleep};

use crate::{encrypt, note, read};

const SECOND: Duration = Duration::from_secs(1);

#[derive(Clone, Default)]
struct Service(Arc<Mutex<Stored>>);

#[derive(Default)]
struct Stored {
    /// With whether the key is erased.
    keys: Vec<(Subject, DataKey, bool)>,
    reads: usize,
    /// The time between reading a key and answering.
    delay: Duration,
}

impl Service {
    async fn find(
        &self,
        is_wanted: impl Fn(&Subject, KeyId) -> bool,
    ) -> Result<KeyState, PersonalDataError> {
        let (state, delay) = {
            let mut stored = self.0.lock().unwrap();
            stored.reads += 1;
            let mut keys = stored.keys.iter();
            let state = match keys.find(|(subject, key, _)| is_wanted(subject, key.id())) {
                None => KeyState::Missing,
                Some((.., true)) => KeyState::Erased,
                Some((_, key, _)) => KeyState::Active(DataKey::new(key.id(), key.expose())),
            };
            (state, stored.delay)
        };
        if !delay.is_zero() {
            sleep(delay).await;
        }
        Ok(state)
    }

    fn take_reads(&self) -> usize {
        std::mem::take(&mut self.0.lock().unwrap().reads)
    }

    fn set_delay(&self, delay: Duration) {
        self.0.lock().unwrap().delay = delay;
    }
}

#[async_trait]
impl KeyService for Service {
    async fn find_by_id(&self, id: KeyId) -> Result<KeyState, PersonalDataError> {
        self.find(|_, other| other == id).await
    }

    async fn find_by_subject(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        self.find(|other, _| other == subject).await
    }

    async fn create(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        let key = DataKey::generate()?;
        let row = (subject.clone(), key.clone(), false);
        self.0.lock().unwrap().keys.push(row);
        Ok(KeyState::Active(key))
    }

    async fn erase(&self, subject: &Subject, _: &Note) -> Result<Erasure, PersonalDataError> {
        for (other, _, is_erased) in &mut self.0.lock().unwrap().keys {
            *is_erased |= other == subject;
        }
        Ok(Erasure::KeyDestroyed)
    }
}

fn two_processes() -> (Service, SubjectKeys, SubjectKeys) {
    let service = Service::default();
    let keys = || SubjectKeys::new(service.clone());
    (service.clone(), keys(), keys())
}

#[tokio::test(start_paused = true)]
async fn an_erasure_is_complete_at_once_here_and_after_a_minute_elsewhere() {
    let (service, owner, reader) = two_processes();
    let value = encrypt(&owner, "c-1", "ada").await;
    for _ in 0..3 {
        owner.of("c-1").await.unwrap();
        assert!(read(&owner, &value).await.is_some());
        assert!(read(&reader, &value).await.is_some());
    }
    assert_eq!(service.take_reads(), 3);

    owner.clone().erase("c-1", note()).await.unwrap();
    assert_eq!(read(&owner, &value).await, None);
    assert!(owner.of("c-1").await.is_err());
    // Using a key does not keep it longer.
    advance(59 * SECOND).await;
    assert!(read(&reader, &value).await.is_some());
    advance(SECOND).await;
    assert_eq!(read(&reader, &value).await, None);
}

#[tokio::test(start_paused = true)]
async fn an_answer_that_an_erasure_has_overtaken_is_not_kept() {
    let (service, keys, _) = two_processes();
    let value = encrypt(&keys, "c-1", "ada").await;
    service.set_delay(2 * SECOND);
    let erase = async {
        sleep(SECOND).await;
        keys.erase("c-1", note()).await.unwrap();
    };
    let (during, ()) = tokio::join!(read(&keys, &value), erase);
    assert!(during.is_some());
    assert_eq!(read(&keys, &value).await, None);
}

#[tokio::test(start_paused = true)]
async fn a_slow_answer_expires_a_minute_after_its_request() {
    let (service, owner, reader) = two_processes();
    let slow = encrypt(&owner, "c-1", "ada").await;
    let fast = encrypt(&owner, "c-2", "bob").await;
    service.set_delay(30 * SECOND);
    tokio::join!(read(&reader, &slow), async {
        sleep(20 * SECOND).await;
        service.set_delay(Duration::ZERO);
        owner.erase("c-1", note()).await.unwrap();
        read(&reader, &fast).await
    });
    advance(30 * SECOND).await;
    assert_eq!(read(&reader, &slow).await, None);
}

#[tokio::test(start_paused = true)]
async fn the_cache_has_at_most_its_capacity() {
    let (service, owner, _) = two_processes();
    let mut values = Vec::new();
    for subject in ["c-0", "c-1", "c-2"] {
        values.push(encrypt(&owner, subject, "ada").await);
    }
    for (capacity, reads) in [(0, 6), (2, 4), (3, 3)] {
        let keys = SubjectKeys::with_cache(service.clone(), capacity, SECOND).unwrap();
        service.take_reads();
        for index in [0, 1, 2, 1, 2, 0] {
            read(&keys, &values[index]).await;
        }
        assert_eq!(service.take_reads(), reads, "{capacity}");
    }
    let error = SubjectKeys::with_cache(service, 1, 61 * SECOND).unwrap_err();
    assert!(error.to_string().contains("at most 60s"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn a_missing_key_is_asked_for_again() {
    let (service, owner, reader) = two_processes();
    let value = encrypt(&owner, "c-1", "ada").await;
    let row = service.0.lock().unwrap().keys.remove(0);
    assert!(reader.decrypt(&value).await.is_err());
    service.0.lock().unwrap().keys.push(row);
    assert!(read(&reader, &value).await.is_some());
}
