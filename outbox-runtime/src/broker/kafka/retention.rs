//! Warns of topics that keep messages only for a short time.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rdkafka::admin::{
    AdminClient, AdminOptions, ConfigResource, OwnedResourceSpecifier, ResourceSpecifier,
};
use tracing::debug;

use super::client::BackgroundClient;
use super::context::Context;
use super::settings::Settings;
use crate::broker::adapter::RemovalWarnings;

/// A consumer can be down for a day. Less is probably a mistake.
pub(super) const SHORT_MILLIS: i64 = 24 * 60 * 60 * 1_000;
/// The default size of a segment. Kafka removes whole segments, so a smaller partition keeps nothing for long.
const SMALL_BYTES: i64 = 1 << 30;

/// The warnings of all clones of a broker.
#[derive(Default)]
pub(super) struct RetentionCheck {
    is_done: AtomicBool,
    warnings: RemovalWarnings,
}

impl RetentionCheck {
    /// Checks the retention of these topics in the background, once.
    pub(super) fn start(self: &Arc<Self>, settings: &Arc<Settings>, topics: &[String]) {
        if !settings.has_admin() || self.is_done.swap(true, Ordering::Relaxed) {
            return;
        }
        let (retention, settings) = (Arc::clone(self), Arc::clone(settings));
        let topics = topics.to_vec();
        tokio::spawn(async move {
            if let Err(error) = check(&settings, &topics, &retention.warnings).await {
                debug!(error, "can't check the retention of the topics");
                retention.is_done.store(false, Ordering::Relaxed);
            }
        });
    }
}

async fn check(
    settings: &Settings,
    topics: &[String],
    warnings: &RemovalWarnings,
) -> Result<(), String> {
    for config in describe(settings, topics).await? {
        if let OwnedResourceSpecifier::Topic(topic) = &config.specifier {
            for setting in short_settings(|name| value(&config, name)) {
                warnings.report(topic, &setting);
            }
        }
    }
    Ok(())
}

/// The settings of those topics for which the user may read them.
pub(super) async fn describe(
    settings: &Settings,
    topics: &[String],
) -> Result<Vec<ConfigResource>, String> {
    let admin: BackgroundClient<AdminClient<Context>> =
        BackgroundClient::new(&settings.config, &[])?;
    let client = admin.get().ok_or("the client was dropped")?;
    let options = AdminOptions::new().request_timeout(Some(settings.options.confirm_within));
    let topics: Vec<_> = topics
        .iter()
        .map(|topic| ResourceSpecifier::Topic(topic))
        .collect();
    let described = client.describe_configs(&topics, &options).await;
    let described = described.map_err(|error| admin.context.explain(error))?;
    Ok(described.into_iter().flatten().collect())
}

pub(super) fn text<'a>(config: &'a ConfigResource, name: &str) -> Option<&'a str> {
    config.get(name)?.value.as_deref()
}

pub(super) fn value(config: &ConfigResource, name: &str) -> Option<i64> {
    text(config, name)?.parse().ok()
}

/// The settings that keep messages only for a short time. -1 means no limit.
pub(super) fn short_settings(value: impl Fn(&str) -> Option<i64>) -> Vec<String> {
    let limits = [
        ("retention.ms", SHORT_MILLIS),
        ("retention.bytes", SMALL_BYTES),
    ];
    let short = limits.into_iter().filter_map(|(name, enough)| {
        let value = value(name).filter(|value| (0..enough).contains(value))?;
        Some(format!("{name}: {value}"))
    });
    short.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_short_retention_is_reported() {
        let with = |millis, bytes| {
            short_settings(move |name| match name {
                "retention.ms" => Some(millis),
                _ => bytes,
            })
        };
        let week = 7 * SHORT_MILLIS;
        assert_eq!(with(week, Some(-1)), [""; 0]);
        assert_eq!(with(-1, None), [""; 0]);
        assert_eq!(with(SHORT_MILLIS, Some(SMALL_BYTES)), [""; 0]);
        assert_eq!(
            with(60_000, Some(1_000)),
            ["retention.ms: 60000", "retention.bytes: 1000"]
        );
    }
}
