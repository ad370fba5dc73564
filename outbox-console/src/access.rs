use axum::http::request::Parts;

/// What the sender of a request may do.
///
/// ```
/// use outbox_console::Access;
///
/// let support = Access::view().without_payloads();
/// let on_call = Access::operate("ada");
/// # let _ = (support, on_call);
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[must_use]
pub struct Access {
    pub(crate) may_view: bool,
    pub(crate) sees_payloads: bool,
    pub(crate) operator: Option<String>,
}

impl Access {
    /// Refuses all requests.
    pub const fn none() -> Self {
        Self {
            may_view: false,
            sees_payloads: false,
            operator: None,
        }
    }

    /// Allows all pages, and no change.
    pub const fn view() -> Self {
        Self {
            may_view: true,
            sees_payloads: true,
            operator: None,
        }
    }

    /// Allows all pages and all changes. The audit shows `name`.
    pub fn operate(name: impl Into<String>) -> Self {
        Self {
            operator: Some(name.into()),
            ..Self::view()
        }
    }

    /// Hides payloads, headers and the states of sagas. Ids, keys and errors stay visible.
    pub const fn without_payloads(mut self) -> Self {
        self.sees_payloads = false;
        self
    }
}

/// A function that returns the [`Access`] of a request, for [`Console::access`](crate::Console::access).
#[diagnostic::on_unimplemented(
    message = "the console does not know who may use it",
    label = "this console has no access rule",
    note = "call `.access(|request: &Parts| ..)` first, and return an `Access` for each request"
)]
pub trait AccessRule: Send + Sync + 'static {
    /// The access of this request.
    fn access(&self, request: &Parts) -> Access;
}

impl<F: Fn(&Parts) -> Access + Send + Sync + 'static> AccessRule for F {
    fn access(&self, request: &Parts) -> Access {
        self(request)
    }
}

/// Marks a [`Console`](crate::Console) that has no [`AccessRule`] yet.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct WithoutAccess;
