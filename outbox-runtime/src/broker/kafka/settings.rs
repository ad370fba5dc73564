use super::config::Config;
use crate::broker::BrokerOptions;

/// The settings of librdkafka, and the options that all adapters have.
#[derive(Clone)]
pub(super) struct Settings {
    pub(super) config: Config,
    pub(super) options: BrokerOptions,
}

impl Settings {
    /// Whether topics can be created, and their settings read. rdkafka's admin client can't receive OAuth tokens.
    pub(super) const fn has_admin(&self) -> bool {
        self.config.tokens.is_none()
    }

    /// Whether missing topics are created.
    pub(super) const fn declares(&self) -> bool {
        self.options.declare && self.has_admin()
    }
}
