use outbox_runtime::operations::Operations;
use outbox_runtime::{Backend, Outbox};

/// An [`Outbox`] on any database, or its [`Outbox::operations`], for [`Cli::run_with`](crate::Cli::run_with).
#[derive(Debug, Clone)]
pub struct AnyOutbox(Operations);

impl AnyOutbox {
    pub(crate) fn into_operations(self) -> Operations {
        self.0
    }
}

impl<DB: Backend> From<Outbox<DB>> for AnyOutbox {
    fn from(outbox: Outbox<DB>) -> Self {
        Self(outbox.operations())
    }
}

impl From<Operations> for AnyOutbox {
    fn from(operations: Operations) -> Self {
        Self(operations)
    }
}
