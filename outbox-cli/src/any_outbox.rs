use std::sync::Arc;

use outbox_runtime::operations::Operations;
use outbox_runtime::{Backend, Outbox};

/// An [`Outbox`] on any database, or its [`Outbox::operations`], for [`Cli::run_with`](crate::Cli::run_with).
#[derive(Debug, Clone)]
pub struct AnyOutbox(Arc<dyn Operations>);

impl AnyOutbox {
    pub(crate) fn into_operations(self) -> Arc<dyn Operations> {
        self.0
    }
}

impl<DB: Backend> From<Outbox<DB>> for AnyOutbox {
    fn from(outbox: Outbox<DB>) -> Self {
        Self(outbox.operations())
    }
}

impl From<Arc<dyn Operations>> for AnyOutbox {
    fn from(operations: Arc<dyn Operations>) -> Self {
        Self(operations)
    }
}
