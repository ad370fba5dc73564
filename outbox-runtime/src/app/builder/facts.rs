//! What an app declares, for the service description of `outbox-contracts`.
#![allow(missing_docs, reason = "the fields have the names of the options")]

use std::collections::BTreeSet;

use super::App;
use crate::__private::facts::{ColumnFacts, columns};
use crate::domain::Isolation;
use crate::handler::HandlerRegistration;
use crate::store::{AggregateRegistration, Backend};

#[derive(Debug)]
pub struct AppFacts {
    pub service: String,
    pub group: String,
    /// The schema and the prefix of the runtime's tables.
    pub table_prefix: String,
    pub tenants: Option<TenantFacts>,
    /// Returns the columns with their types on the app's database.
    pub columns: fn(&AggregateRegistration) -> Vec<ColumnFacts>,
    /// The selected handlers.
    pub handlers: Vec<&'static HandlerRegistration>,
    /// The schedules, or their problems.
    pub schedules: Vec<Result<ScheduleFacts, String>>,
}

#[derive(Debug)]
pub struct TenantFacts {
    pub header: String,
    pub default_tenant: Option<String>,
    pub isolation: Option<String>,
    pub separate_keys_except: Option<BTreeSet<String>>,
}

#[derive(Debug)]
pub struct ScheduleFacts {
    pub name: String,
    pub cron: String,
    pub event: String,
}

impl AppFacts {
    pub fn of<DB: Backend>(App { outbox, setup }: &App<DB>) -> Self {
        #[cfg(feature = "recurring")]
        let schedules = setup.declared.iter().map(|declared| {
            let declared = declared.as_ref().map_err(ToString::to_string)?;
            Ok(ScheduleFacts {
                name: declared.name.clone(),
                cron: format!("{} {}", declared.event.expression, declared.event.time_zone),
                event: declared.event.event_type.clone(),
            })
        });
        #[cfg(not(feature = "recurring"))]
        let schedules = std::iter::empty();
        let (service, names) = (outbox.service(), outbox.names());
        let schema = names.schema().map(|schema| format!("{schema}."));
        Self {
            service: service.to_owned(),
            group: setup.consumer_options.group_of(service).to_owned(),
            table_prefix: schema.unwrap_or_default() + names.prefix(),
            tenants: setup.service.tenants.map(|tenants| TenantFacts {
                header: tenants.header.clone(),
                default_tenant: tenants.default.clone(),
                isolation: tenants.isolation.as_ref().map(|isolation| match isolation {
                    Isolation::Setting(name) => format!("setting {name}"),
                    Isolation::Schemas { prefix, .. } => format!("schemas {prefix}"),
                }),
                separate_keys_except: tenants.with_plain_keys.clone(),
            }),
            columns: columns::<DB>,
            handlers: HandlerRegistration::all()
                .filter(|one| (setup.selection)(one))
                .collect(),
            schedules: schedules.collect(),
        }
    }
}
