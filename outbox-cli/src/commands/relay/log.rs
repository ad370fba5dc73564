//! The relay's log.

use std::io;

use tracing_subscriber::EnvFilter;

#[derive(Clone, Copy, clap::ValueEnum)]
pub(super) enum LogFormat {
    /// Lines for people
    Text,
    /// One JSON object in each line
    #[cfg(feature = "monitoring")]
    Json,
}

impl LogFormat {
    /// Logs to the standard error. A service that has mounted the command keeps its own subscriber.
    pub(super) fn install(self) {
        let filter =
            EnvFilter::try_from_default_env().unwrap_or_else(|_| "warn,outbox=info".into());
        let log = tracing_subscriber::fmt()
            .with_env_filter(filter)
            .with_ansi(false)
            .with_writer(io::stderr);
        let _ = match self {
            Self::Text => log.try_init(),
            #[cfg(feature = "monitoring")]
            Self::Json => log.json().flatten_event(true).try_init(),
        };
    }
}
