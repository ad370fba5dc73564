//! Finds the tables that a tool was meant to use, if its URL has the wrong schema or prefix.
//!
//! With such a URL, `outbox migrate` creates a second, empty outbox, in which a monitor never finds a problem.

use super::Finding;
use crate::operator::operations::Operations;
use crate::service::store_read;
use crate::store::{Error, Names};

const SEARCHING: &str = "searching for other outbox tables";

impl Operations {
    /// Finds outbox tables with another schema or prefix, which a tool with a wrong URL was meant to use. The result is
    /// empty if a service has ever used this outbox. It also works without the tables.
    ///
    /// | `code` of the finding | the other tables |
    /// |---|---|
    /// | `other_schema` | belong to this service. The name `default` matches each service, if the URL only lacks the schema or the prefix, or only has a schema too many |
    /// | `unknown_outbox` | differ in the same way, but their service is unknown |
    /// | `other_service` | are any others |
    ///
    /// It examines up to 50 outboxes. On MySQL, these are in the database of the connection or of the schema. It only
    /// reads, and fails if the database does.
    pub async fn other_outboxes(&self) -> Result<Vec<Finding>, Error> {
        let has_tables = self.service.store.read_applied().await?.has_table;
        if has_tables && store_read!(self.service, SEARCHING, is_used())? {
            return Ok(Vec::new());
        }
        let mut findings = Vec::new();
        for (schema, prefix, is_near) in store_read!(self.service, SEARCHING, other_outboxes())? {
            let Ok(names) = Names::new(schema.as_deref(), &prefix) else {
                continue;
            };
            // A role need not be able to read the other tables.
            let other = self.service.store.with_names(&names);
            let mut connection = self.service.connection().await?;
            let services = other.stored_service_names(&mut *connection).await;
            // A tool uses the name `default` if it has only a URL.
            let is_own = |name: &String| {
                name == self.service.name() || is_near && self.service.name() == "default"
            };
            let code = match &services {
                Ok(all) if all.iter().any(is_own) => "other_schema",
                // If this outbox exists and both are empty, a monitor misses nothing.
                Ok(all) if all.is_empty() && is_near && !has_tables => "unknown_outbox",
                Err(_) if is_near => "unknown_outbox",
                _ => "other_service",
            };
            let (place, parameters) = self.differences(&names);
            let mut problem = match services.as_deref() {
                Ok([first, ..]) => format!("the service {first} has outbox tables {place}"),
                Ok([]) => format!("there are outbox tables {place}"),
                Err(_) => format!("there are outbox tables {place} that can't be read"),
            };
            let mut remedy = match code {
                "other_schema" => format!("write {parameters} in the URL"),
                _ => format!("if they are this service's, write {parameters} in the URL"),
            };
            if has_tables {
                problem = format!("no service has used this outbox, but {problem}");
                if self.service.name() == "default" {
                    remedy += "; if this outbox is for another service, write its name as NAME=URL";
                }
            }
            findings.push(Finding::warning(code, problem, remedy));
        }
        Ok(findings)
    }

    /// Says where other tables are, and which parameters of a URL select them.
    fn differences(&self, other: &Names) -> (String, String) {
        let own = self.service.names();
        let mut parts = Vec::new();
        if let Some(schema) = other.schema().filter(|&one| Some(one) != own.schema()) {
            parts.push((
                format!("in the schema {schema}"),
                format!("`outbox_schema={schema}`"),
            ));
        }
        match other.prefix() {
            prefix if prefix == own.prefix() => {}
            "" => parts.push(("without a prefix".into(), "no `outbox_prefix`".into())),
            prefix => parts.push((
                format!("with the prefix {prefix}"),
                format!("`outbox_prefix={prefix}`"),
            )),
        }
        let (places, parameters): (Vec<_>, Vec<_>) = parts.into_iter().unzip();
        (places.join(" "), parameters.join(" and "))
    }
}
