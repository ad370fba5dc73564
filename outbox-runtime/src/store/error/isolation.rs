//! The texts of [`Error::Isolation`].

use std::fmt::Display;

use super::Error;
use crate::store::EarlierSettings;

const ENABLE: &str = "ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY";

impl EarlierSettings {
    /// Fails if a policy does not apply to the role.
    pub(crate) fn require_policies(&self) -> Result<(), Error> {
        let Some(table) = &self.unprotected_table else {
            return Ok(());
        };
        Err(Error::Isolation(format!(
            "the policy of `{table}` does not apply to the role `{}`, so each tenant would see all rows; alter the \
             table with `{ENABLE}`, and use a role without SUPERUSER and BYPASSRLS. For development and tests: \
             `CREATE ROLE dev LOGIN PASSWORD 'dev'; CREATE DATABASE dev OWNER dev`",
            self.role
        )))
    }
}

impl Error {
    pub(in crate::store) fn missing_policy(aggregate_type: &str, table: impl Display) -> Self {
        Self::Isolation(format!(
            "no policy protects the table `{table}` of {aggregate_type}, so each tenant would see all rows; create one \
             and alter the table with `{ENABLE}`, or give a view `security_invoker`. If all tenants share these rows, \
             write `#[aggregate(without_tenant)]`"
        ))
    }

    pub(crate) fn foreign_connection() -> Self {
        Self::Isolation(
            "the joined transaction has another tenant than its unit of work, and would lose it if that were \
             dropped after `connection`; run this SQL in a transaction of its own, or clear your tenant before `join`"
                .to_owned(),
        )
    }
}
