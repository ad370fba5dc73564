use std::fmt::Display;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::StreamExt;
use futures_util::stream::{BoxStream, SelectAll, once};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

use super::removals::Gaps;
use super::sources::Source;
use super::unreadable::UnreadableTopics;
use crate::broker::ack_handle::AckHandle;
use crate::broker::{BoxError, BrokerError, Deliveries, Delivery, Gap};

/// Delay before a topic that can't be read is retried.
const RETRY_AFTER: Duration = Duration::from_secs(5);

/// The deliveries from one source. An error ends the subscription.
pub(crate) type TopicStream = BoxStream<'static, Result<Delivery, BoxError>>;

/// A subscription that reads several sources.
pub(crate) struct TopicReader {
    /// Dropped before the streams.
    _guard: Box<dyn Send>,
    streams: SelectAll<TopicStream>,
    tasks: Vec<AbortOnDropHandle<()>>,
    pub(crate) redelivery: Redelivery,
    /// Our own topics that can't be read. Foreign topics do not degrade the health.
    pub(crate) unreadable: UnreadableTopics,
    pub(crate) gaps: Gaps,
    /// The problem of the broker's client. It is reported if all topics can be read.
    pub(crate) client_problem: Box<dyn Fn() -> Option<String> + Send>,
}

impl TopicReader {
    /// A subscription without sources. `guard` is dropped first when it ends.
    pub(crate) fn new(guard: impl Send + 'static) -> Self {
        Self {
            _guard: Box::new(guard),
            streams: SelectAll::new(),
            tasks: Vec::new(),
            redelivery: Redelivery::default(),
            unreadable: UnreadableTopics::default(),
            gaps: Gaps::default(),
            client_problem: Box::new(|| None),
        }
    }

    /// Adds the deliveries of a stream.
    pub(crate) fn add(&mut self, stream: TopicStream) {
        self.streams.push(stream);
    }

    /// Runs a task until the subscription ends.
    pub(crate) fn spawn(&mut self, task: impl Future<Output = ()> + Send + 'static) {
        self.tasks.push(AbortOnDropHandle::new(tokio::spawn(task)));
    }

    /// Opens the sources with `open`. Sources that can't be opened are retried while the others are
    /// read.
    ///
    /// # Errors
    /// The reason if none of our own topics can be opened.
    pub(crate) async fn open<F, E>(
        &mut self,
        sources: Vec<Source>,
        open: impl Fn(Source) -> F + Clone + Send + Sync + 'static,
    ) -> Result<(), E>
    where
        F: Future<Output = Result<TopicStream, E>> + Send + 'static,
        E: Display + Send + 'static,
    {
        let mut is_any_open = false;
        let mut failed = Vec::new();
        for source in sources {
            match open(source.clone()).await {
                Ok(stream) => {
                    is_any_open |= !source.is_foreign();
                    self.add(stream);
                }
                Err(error) => failed.push((source, error)),
            }
        }
        let own = failed.iter().position(|(source, _)| !source.is_foreign());
        if let Some(own) = own.filter(|_| !is_any_open) {
            return Err(failed.swap_remove(own).1);
        }
        for (source, error) in failed {
            let unreadable = match source.is_foreign() {
                true => UnreadableTopics::default(),
                false => self.unreadable.clone(),
            };
            unreadable.insert(&source.to_string(), &error);
            let opened = open_later(source, open.clone(), unreadable);
            self.add(once(opened).flatten().boxed());
        }
        Ok(())
    }
}

async fn open_later<F, E: Display>(
    source: Source,
    open: impl Fn(Source) -> F,
    unreadable: UnreadableTopics,
) -> TopicStream
where
    F: Future<Output = Result<TopicStream, E>>,
{
    let name = source.to_string();
    loop {
        sleep(RETRY_AFTER).await;
        match open(source.clone()).await {
            Ok(stream) => {
                unreadable.remove(&name);
                return stream;
            }
            Err(error) => unreadable.insert(&name, &error),
        }
    }
}

#[async_trait]
impl Deliveries for TopicReader {
    async fn next(&mut self) -> Result<Option<Delivery>, BrokerError> {
        let next = tokio::select! {
            biased;
            () = self.redelivery.0.cancelled() => Err(BoxError::from(
                "a message was not acknowledged; it is redelivered with all later messages",
            )),
            next = self.streams.next() => next.transpose(),
        };
        next.map_err(|error| BrokerError::new("receiving", error))
    }

    fn problem(&self) -> Option<String> {
        self.unreadable.problem().or_else(&self.client_problem)
    }

    fn take_gaps(&mut self) -> Vec<Gap> {
        self.gaps.take()
    }
}

/// Ends a subscription when one of its messages is not acknowledged.
///
/// A broker redelivers such a message behind others that are in flight already. The next
/// subscription starts at the oldest unacknowledged message instead, which keeps the order.
#[derive(Clone, Default)]
pub(crate) struct Redelivery(CancellationToken);

impl Redelivery {
    /// A handle that acknowledges a message by running `acknowledge`.
    pub(crate) fn ack_handle(
        &self,
        acknowledge: impl Future<Output = Result<(), BoxError>> + Send + 'static,
    ) -> AckHandle {
        let requested = self.0.clone();
        AckHandle::new(acknowledge, move || requested.cancel())
    }
}
