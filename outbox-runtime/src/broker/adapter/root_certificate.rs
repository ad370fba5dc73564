use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::broker::ConfigError;

/// A PEM file with trusted certificates, which can be replaced while the program runs.
#[derive(Clone)]
pub(crate) struct RootCertificate {
    path: PathBuf,
    first: String,
    is_unreadable: Arc<AtomicBool>,
}

impl RootCertificate {
    pub(crate) fn open(path: &Path) -> Result<Self, ConfigError> {
        let first = fs::read_to_string(path).map_err(|error| {
            let path = path.display();
            ConfigError::new(format!("can't read the root certificate {path}: {error}"))
        })?;
        Ok(Self {
            path: path.to_owned(),
            first,
            is_unreadable: Arc::default(),
        })
    }

    /// The current content, or the first one if the file can't be read.
    pub(crate) fn pem(&self) -> String {
        let read = fs::read_to_string(&self.path);
        let was_unreadable = self.is_unreadable.swap(read.is_err(), Ordering::Relaxed);
        if let (Err(error), false) = (&read, was_unreadable) {
            let path = self.path.display();
            tracing::warn!(
                "can't read the root certificate {path}, so its content at startup is used: {error}"
            );
        }
        read.unwrap_or_else(|_| self.first.clone())
    }
}
