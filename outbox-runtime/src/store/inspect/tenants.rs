//! The tenants of stored rows. Other writers can store invalid headers, so SQL does not parse them.

use std::collections::{BTreeMap, BTreeSet};

use crate::domain::{SCHEDULE_TYPE, Tenants};
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::log::stored_message::read_headers;
use crate::store::{Session, SqlResult, Store, unless_denied};

/// Maximum number of events whose tenants a start reads.
const MAX_RECENT: i64 = 10_000;

/// A row of `parked_headers.sql`.
struct ParkedHeaders {
    id: i64,
    consumer: String,
    aggregate_type: Option<String>,
    headers: Option<String>,
}

impl Store {
    queries! {
        /// Whether a row can have a key that depends on the declaration of tenants.
        pub(crate) fn has_keys() -> bool = tenant_has_keys.one;
    }

    /// The header and the default tenant. `None` if no app has stored them, or if the role can't read them.
    pub(crate) async fn stored_tenants(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Option<Tenants>> {
        let row = self.sql.tenancy_read.query().optional(connection).await;
        let row: Option<(String, _)> = unless_denied(row)?;
        Ok(row.map(|(header, default)| Tenants {
            default,
            ..Tenants::header(header)
        }))
    }

    pub(crate) async fn store_tenants(
        &self,
        connection: &mut dyn Session,
        tenants: &Tenants,
    ) -> SqlResult<()> {
        let query = self.sql.tenancy_store.bind(&tenants.header);
        query.bind(&tenants.default).run(connection).await
    }

    /// The tenants of the newest events.
    pub(crate) async fn recent_tenants(
        &self,
        connection: &mut dyn Session,
        tenants: &Tenants,
    ) -> SqlResult<BTreeSet<String>> {
        let query = self.sql.tenant_recent.bind(MAX_RECENT);
        let rows: Vec<Option<String>> = query.all(connection).await?;
        let tenant = |json: Option<String>| {
            let headers = json.and_then(|json| read_headers(&json).ok());
            Some(
                tenants
                    .resolve(&headers.unwrap_or_default(), true)
                    .ok()??
                    .to_owned(),
            )
        };
        Ok(rows.into_iter().filter_map(tenant).collect())
    }

    /// The tenants of those parked messages that have one.
    pub(crate) async fn parked_tenants(
        &self,
        connection: &mut dyn Session,
        tenants: &Tenants,
        ids: &[i64],
    ) -> SqlResult<BTreeMap<i64, String>> {
        let query = self.sql.parked_headers.bind(ids);
        let rows: Vec<ParkedHeaders> = query.all(connection).await?;
        Ok(rows
            .iter()
            .filter_map(|row| Some((row.id, row.tenant(tenants)?)))
            .collect())
    }

    /// The tenants of the oldest and the newest messages in a group of failed lanes.
    pub(crate) async fn cause_tenants(
        &self,
        connection: &mut dyn Session,
        tenants: &Tenants,
        (cause, consumer, waits_for): &(i64, String, String),
    ) -> SqlResult<BTreeMap<i64, String>> {
        let query = self.sql.parked_cause_ids.bind(*cause);
        let ids: Vec<Option<i64>> = query.bind(consumer).bind(waits_for).all(connection).await?;
        let ids = Vec::from_iter(ids.into_iter().flatten());
        self.parked_tenants(connection, tenants, &ids).await
    }

    /// Lists the schedules that are not declared from a name on, each with the tenant in its headers.
    pub(crate) async fn recurring_tenants(
        &self,
        connection: &mut dyn Session,
        tenants: &Tenants,
        from: &str,
        most: usize,
    ) -> SqlResult<Vec<(String, Option<String>)>> {
        let query = self.sql.recurring_headers.bind(from).bind(most);
        let rows: Vec<(String, Option<String>)> = query.all(connection).await?;
        let tenant = |json: String| Some(tenants.named_in(&read_headers(&json).ok()?)?.to_owned());
        Ok(rows
            .into_iter()
            .map(|(name, headers)| (name, headers.and_then(tenant)))
            .collect())
    }
}

impl ParkedHeaders {
    fn tenant(&self, tenants: &Tenants) -> Option<String> {
        let headers = self.headers.as_deref().map(read_headers).transpose();
        let headers = headers.ok()?.unwrap_or_default();
        // A tick can be the job of all tenants, and a message without a consumer may have lost its headers.
        let has_default =
            !self.consumer.is_empty() && self.aggregate_type.as_deref() != Some(SCHEDULE_TYPE);
        let default = tenants.default.as_deref().filter(|_| has_default);
        tenants.named_in(&headers).or(default).map(str::to_owned)
    }
}

from_row!(|row| ParkedHeaders {
    id,
    consumer,
    aggregate_type: row.read_lossy()?,
    headers: row.read_lossy()?,
});
