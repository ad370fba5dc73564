//! The port through which jobs upload files.

use std::path::PathBuf;
use std::sync::Arc;

use async_trait::async_trait;
use outbox_runtime::CallError;

#[async_trait]
pub trait FileStore: Send + Sync {
    /// Creates or replaces a file.
    async fn put(&self, name: &str, content: String) -> Result<(), CallError>;
}

pub type Storage = Arc<dyn FileStore>;

/// Stands for the client of an object store.
pub struct Folder(pub PathBuf);

#[async_trait]
impl FileStore for Folder {
    async fn put(&self, name: &str, content: String) -> Result<(), CallError> {
        let written = tokio::fs::write(self.0.join(name), content).await;
        written.map_err(CallError::unknown)
    }
}
