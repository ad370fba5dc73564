use std::fmt;

use axum::Router;
use axum::http::request::Parts;
use outbox_runtime::operations::Operations;
use outbox_runtime::{Backend, Outbox};

use crate::access::{Access, AccessRule, WithoutAccess};
use crate::routes;
use crate::service::Service;

/// The web console for one or more services. The [crate's documentation](crate) has an example.
///
/// Each instance can answer each request, so it works behind a load balancer. Without [`access`](Self::access), it does
/// not compile:
///
/// ```compile_fail,E0277
/// let router: axum::Router = outbox_console::Console::default().into_router();
/// ```
#[must_use]
pub struct Console<A = WithoutAccess> {
    services: Vec<Service>,
    rule: A,
}

impl Console {
    /// Creates a console for the service of this outbox.
    pub fn new<DB: Backend>(outbox: &Outbox<DB>) -> Self {
        Self::default().service(outbox)
    }

    /// Sets the function that decides what each request may do.
    ///
    /// The console authenticates nobody. Do that in a middleware, and read its result from the request's extensions.
    pub fn access<F>(self, rule: F) -> Console<F>
    where
        F: Fn(&Parts) -> Access + Send + Sync + 'static,
    {
        Console {
            services: self.services,
            rule,
        }
    }
}

/// A console without services.
impl Default for Console {
    fn default() -> Self {
        Self {
            services: Vec::new(),
            rule: WithoutAccess,
        }
    }
}

impl<A> Console<A> {
    /// Adds a service, or replaces the one with its name. A business process is followed through all services.
    pub fn service<DB: Backend>(self, outbox: &Outbox<DB>) -> Self {
        let operations = outbox.operations();
        self.service_with(outbox.service(), move || {
            std::future::ready(Ok(operations.clone()))
        })
    }

    /// Like [`service`](Self::service), for a database that may be unreachable at startup.
    ///
    /// Each request calls `open`, so it should keep its pool. Its error is shown on the page, and must contain no secret.
    pub fn service_with<F>(
        mut self,
        name: impl Into<String>,
        open: impl Fn() -> F + Send + Sync + 'static,
    ) -> Self
    where
        F: Future<Output = Result<Operations, String>> + Send + 'static,
    {
        let service = Service::new(name.into(), open);
        self.services.retain(|other| other.name != service.name);
        self.services.push(service);
        self
    }

    /// Returns the routes. All links are relative, so they work below any path.
    ///
    /// Mount them with `nest_service`. With `nest`, axum does not route the prefix with a final slash.
    pub fn into_router(self) -> Router
    where
        A: AccessRule,
    {
        routes::router(self.services, Box::new(self.rule))
    }
}

impl<A> fmt::Debug for Console<A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = Vec::from_iter(self.services.iter().map(|service| &service.name));
        (f.debug_struct("Console").field("services", &names)).finish_non_exhaustive()
    }
}
