//! Changes of a consumer with which its reader gets no messages, but also no error.

use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;
use tokio::time::sleep;

use super::connection::Connection;
use crate::broker::adapter::UnreadableTopics;

const INTERVAL: Duration = Duration::from_secs(20);

/// Reports such changes for as long as they last.
pub(super) struct ChangeWatch {
    pub(super) connection: Arc<Connection>,
    pub(super) stream: String,
    pub(super) consumer: String,
    /// The filter with which the consumer was created.
    pub(super) filter: String,
    pub(super) unreadable: UnreadableTopics,
}

impl ChangeWatch {
    pub(super) async fn run(self) {
        let consumer = &self.consumer;
        let subject = format!("CONSUMER.INFO.{}.{consumer}", self.stream);
        loop {
            sleep(INTERVAL).await;
            // The reader notices a missing server or consumer itself.
            let Ok(info) = self
                .connection
                .request::<Value>(&subject, Value::Null)
                .await
            else {
                continue;
            };
            let filter = info
                .pointer("/config/filter_subject")
                .and_then(Value::as_str);
            let problem = if info.get("paused") == Some(&Value::Bool(true)) {
                "is paused; resume it with `nats consumer resume`"
            } else if filter.unwrap_or_default() != self.filter {
                "has another filter than it was created with; restart the service"
            } else {
                self.unreadable.remove(consumer);
                continue;
            };
            let problem = format!(
                "the consumer {consumer} of the stream {} {problem}",
                self.stream
            );
            self.unreadable.insert(consumer, &problem);
        }
    }
}
