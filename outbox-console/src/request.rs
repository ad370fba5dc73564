use std::sync::Arc;

use futures_util::future::join_all;

use crate::access::Access;
use crate::failure::{Failure, Result};
use crate::link::{Link, Page, Params};
use crate::service::{Outbox, Service};

/// A request that may see its page.
pub(crate) struct Request {
    pub(crate) services: Arc<[Service]>,
    pub(crate) access: Access,
    pub(crate) page: Page,
    pub(crate) params: Params,
}

impl Request {
    /// The link to the requested page.
    pub(crate) fn link(&self) -> Link {
        Link {
            page: self.page,
            params: self.params.clone(),
        }
    }

    pub(crate) const fn may_operate(&self) -> bool {
        self.access.operator.is_some()
    }

    /// The service of the parameter `service`. Default: the first.
    pub(crate) fn service(&self) -> Result<&Service> {
        let first = self.selected()?.first();
        first.ok_or_else(|| Failure::not_found("the console has no service; add one"))
    }

    /// The name of a service in texts.
    pub(crate) fn shown_name<'a>(&'a self, service: &'a str) -> &'a str {
        let found = self.services.iter().find(|one| one.name == service);
        found.map_or(service, Service::shown_name)
    }

    /// Reads from the selected service, or from all at the same time. One that fails does not stop the others.
    pub(crate) async fn each<T, F>(
        &self,
        read: impl Fn(Outbox) -> F,
    ) -> Result<Vec<(&str, Result<T>)>>
    where
        F: Future<Output = Result<T>>,
    {
        self.service()?;
        let services = self.selected()?;
        let mut reads = Vec::new();
        for service in services {
            reads.push(service.read(&read));
        }
        let results = join_all(reads).await;
        let names = services.iter().map(|service| service.name.as_str());
        Ok(names.zip(results).collect())
    }

    fn selected(&self) -> Result<&[Service]> {
        let Some(name) = self.params.get("service") else {
            return Ok(&self.services);
        };
        let found = self.services.iter().find(|service| service.name == name);
        found.map(std::slice::from_ref).ok_or_else(|| {
            let names = Vec::from_iter(self.services.iter().map(|it| it.name.as_str())).join(", ");
            Failure::not_found(format!("unknown service `{name}`; use one of {names}"))
        })
    }
}
