//! The declaration of a service's tenants, and the rules that follow from it.

use std::collections::{BTreeMap, BTreeSet};

use super::context::{ContextError, MessageContext};
use super::key::KeyWriter;

/// The first character of a key that contains its tenant. Values in keys encode it. `tenant_rows.sql` looks for it.
const SCOPE_MARK: &str = "@";
const MAX_TENANT_BYTES: usize = 255;
/// A longer name would be cut, so that two tenants could get one schema.
const MAX_SCHEMA_BYTES: usize = 63;

/// The tenants of a service, for [`OutboxBuilder::tenants`](crate::OutboxBuilder::tenants).
///
/// Each unit of work then has the tenant from one header, and passes it on to its events. A request or a message without
/// that header is refused. This prevents mistakes, but is no authentication: every sender can set a header.
///
/// Idempotency keys, ids of sagas, business keys, streams, names of schedules and keys of requests contain the tenant. So
/// two tenants can have the same order number. Items with `unique_across_tenants` are exempt.
///
/// If the tables have keys without the tenant, `migrate`, the app and each unit of work fail with
/// [`Error::ReleaseRefused`](crate::Error::ReleaseRefused). Add [`keep_shared_keys`](Self::keep_shared_keys) or
/// [`separate_keys_except`](Self::separate_keys_except) then.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::Tenants;
///
/// # #[cfg(feature = "sqlx-postgres")]
/// # async fn example(pool: sqlx::PgPool) -> Result<()> {
/// let tenants = Tenants::header("tenant").setting("app.tenant");
/// let outbox = Outbox::builder("shop", pool).tenants(tenants).build()?;
/// let uow = outbox.begin(MessageContext::new().header("tenant", "blue")).await?;
/// assert_eq!(uow.tenant(), Some("blue"));
/// # Ok(())
/// # }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[must_use = "pass it to `OutboxBuilder::tenants`"]
pub struct Tenants {
    pub(crate) header: String,
    pub(crate) default: Option<String>,
    pub(crate) isolation: Option<Isolation>,
    /// The tenants whose keys lack the tenant; `None` for all.
    pub(crate) with_plain_keys: Option<BTreeSet<String>>,
    /// Whether a method has set `with_plain_keys`.
    pub(crate) has_named_keys: bool,
}

/// The settings of PostgreSQL with which a transaction belongs to one tenant, or to none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Settings {
    pub(crate) name: &'static str,
    /// `None` for its default.
    pub(crate) value: Option<String>,
    /// If it is off, a query fails instead of hiding rows. `None` keeps it.
    pub(crate) row_security: Option<bool>,
    /// Whether the transaction must fail if a policy does not apply to its role.
    pub(crate) needs_policies: bool,
}

/// How the database separates the rows of tenants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Isolation {
    Setting(String),
    Schemas { prefix: String, sample: String },
}

/// The beginning of the keys of one tenant. It is empty if they lack the tenant.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct KeyScope(String);

/// An event type with a business key. `#[domain_event]` registers it.
#[derive(Debug)]
pub struct KeyedEvent {
    /// The event's name.
    pub name: &'static str,
    /// Whether the attribute has `unique_across_tenants`.
    pub is_unique_across_tenants: bool,
}

inventory::collect!(KeyedEvent);

impl KeyedEvent {
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        inventory::iter::<Self>.into_iter()
    }

    pub(crate) fn is_unique(event_type: &str) -> bool {
        Self::all().any(|event| event.is_unique_across_tenants && event.name == event_type)
    }
}

impl Tenants {
    /// Names the header that contains the tenant. Names and values are case-sensitive. A tenant has 1 to 255 bytes.
    pub fn header(name: impl Into<String>) -> Self {
        Self {
            header: name.into(),
            default: None,
            isolation: None,
            with_plain_keys: Some(BTreeSet::new()),
            has_named_keys: false,
        }
    }

    /// Sets the tenant of requests and messages without the header, such as those from before the service had tenants.
    /// Default: they are refused.
    pub fn default_tenant(mut self, tenant: impl Into<String>) -> Self {
        self.default = Some(tenant.into());
        self
    }

    /// Stores the tenant in a setting of each PostgreSQL transaction, for row-level security. A policy reads it with
    /// `current_setting('app.tenant')`. It replaces [`schemas`](Self::schemas).
    ///
    /// A tenant's transaction fails with [`Error::Isolation`](crate::Error::Isolation) if a policy does not apply to its
    /// role, or if it uses an aggregate with a table that has none. `#[aggregate(without_tenant)]` needs no policy.
    pub fn setting(mut self, name: impl Into<String>) -> Self {
        self.isolation = Some(Isolation::Setting(name.into()));
        self
    }

    /// Makes the schema `prefix` + tenant the only one in the `search_path` of each PostgreSQL transaction. It replaces
    /// [`setting`](Self::setting).
    ///
    /// The outbox needs a [schema](crate::OutboxBuilder::schema) of its own. The startup check reads the tables of the
    /// tenant `sample`.
    pub fn schemas(mut self, prefix: impl Into<String>, sample: impl Into<String>) -> Self {
        let prefix = prefix.into();
        let sample = sample.into();
        self.isolation = Some(Isolation::Schemas { prefix, sample });
        self
    }

    /// Keeps the tenant out of all keys, for a service that has stored such keys. **Equal values of two tenants then count
    /// as duplicates**, and a repeated request can get the answer of another tenant.
    pub fn keep_shared_keys(mut self) -> Self {
        self.with_plain_keys = None;
        self.has_named_keys = true;
        self
    }

    /// Confirms that the keys which version 0.1.28 has stored contain the tenant. A new service does not need it.
    pub fn separate_keys(self) -> Self {
        self.separate_keys_except::<String>([])
    }

    /// Keeps the tenant out of the keys of these tenants, which have stored such keys. They still share them with each other.
    pub fn separate_keys_except<T: Into<String>>(
        mut self,
        existing: impl IntoIterator<Item = T>,
    ) -> Self {
        self.with_plain_keys = Some(existing.into_iter().map(Into::into).collect());
        self.has_named_keys = true;
        self
    }

    /// Checks the declaration. Returns the reason if it is invalid.
    pub(crate) fn check(&self) -> Result<(), String> {
        let sample = match &self.isolation {
            Some(Isolation::Setting(name)) if !is_custom_setting(name) => {
                return Err(format!(
                    "the setting {name:?} must be two names with a dot, such as `app.tenant`"
                ));
            }
            Some(Isolation::Schemas { sample, .. }) => Some(sample),
            _ => None,
        };
        let listed = self.with_plain_keys.iter().flatten();
        for tenant in listed.chain(&self.default).chain(sample) {
            if let Some(reason) = self.problem_of(tenant) {
                return Err(format!("the tenant {tenant:?} {reason}"));
            }
        }
        Ok(())
    }

    /// The tenant in the headers. A blank value counts as missing.
    pub(crate) fn named_in<'a>(&self, headers: &'a BTreeMap<String, String>) -> Option<&'a str> {
        let value = headers.get(&self.header).map(String::as_str);
        value.filter(|value| !value.trim().is_empty())
    }

    /// The tenant of a message or a request. It is `None` only if none is needed.
    pub(crate) fn resolve<'a>(
        &'a self,
        headers: &'a BTreeMap<String, String>,
        is_needed: bool,
    ) -> Result<Option<&'a str>, ContextError> {
        match (self.named_in(headers), self.default.as_deref()) {
            (Some(tenant), _) => self.check_tenant(tenant).map(|()| Some(tenant)),
            _ if !is_needed => Ok(None),
            (None, Some(default)) => Ok(Some(default)),
            (None, None) => Err(ContextError::MissingTenant {
                header: self.header.clone(),
            }),
        }
    }

    /// Checks the tenant of a context, and adds the default one.
    pub(crate) fn complete(&self, context: &mut MessageContext) -> Result<(), ContextError> {
        let tenant = self.resolve(&context.headers, !context.is_without_tenant)?;
        if let Some(tenant) = tenant.map(str::to_owned) {
            context.headers.insert(self.header.clone(), tenant);
        }
        Ok(())
    }

    pub(crate) fn check_tenant(&self, tenant: &str) -> Result<(), ContextError> {
        let problem = self.problem_of(tenant);
        problem.map_or(Ok(()), |reason| Err(ContextError::InvalidTenant { reason }))
    }

    fn problem_of(&self, tenant: &str) -> Option<&'static str> {
        if tenant.trim().is_empty() || tenant.len() > MAX_TENANT_BYTES {
            return Some("must have 1 to 255 bytes");
        }
        if tenant.trim() != tenant || tenant.contains(char::is_control) {
            return Some("must not contain control characters, or begin or end with a space");
        }
        let Some(Isolation::Schemas { prefix, .. }) = &self.isolation else {
            return None;
        };
        let schema = format!("{prefix}{tenant}");
        if schema.len() > MAX_SCHEMA_BYTES {
            return Some("must have at most 63 bytes, with the prefix of its schema");
        }
        let is_special =
            schema.starts_with("pg_") || ["$user", "information_schema"].contains(&&*schema);
        is_special.then_some("must not name a schema of the database itself")
    }

    /// The settings for a transaction. `None` if the database does not separate the tenants.
    pub(crate) fn settings(&'static self, tenant: Option<&str>) -> Option<Settings> {
        Some(match self.isolation.as_ref()? {
            Isolation::Setting(name) => Settings {
                name,
                // The default of a role or a connection can be a tenant.
                value: Some(tenant.unwrap_or_default().to_owned()),
                row_security: Some(tenant.is_some()),
                needs_policies: tenant.is_some(),
            },
            Isolation::Schemas { prefix, .. } => {
                let quote =
                    |tenant| format!("\"{}\"", format!("{prefix}{tenant}").replace('"', "\"\""));
                Settings {
                    name: "search_path",
                    value: tenant.map(quote),
                    row_security: None,
                    needs_policies: false,
                }
            }
        })
    }

    /// The tenant of a transaction, from the value of its setting and its current schema.
    pub(crate) fn tenant_in<'a>(
        &self,
        value: Option<&'a str>,
        schema: Option<&'a str>,
    ) -> Option<&'a str> {
        match self.isolation.as_ref()? {
            Isolation::Setting(_) => value.filter(|value| !value.is_empty()),
            Isolation::Schemas { prefix, .. } => schema
                .filter(|&name| name != "public")?
                .strip_prefix(prefix),
        }
    }

    /// Whether row-level security separates the tenants.
    pub(crate) const fn has_policies(&self) -> bool {
        matches!(self.isolation, Some(Isolation::Setting(_)))
    }

    /// The scope of a tenant's keys.
    pub(crate) fn scope(&self, tenant: Option<&str>) -> KeyScope {
        let plain = self.with_plain_keys.as_ref();
        let Some(tenant) =
            tenant.filter(|tenant| plain.is_some_and(|plain| !plain.contains(*tenant)))
        else {
            return KeyScope::default();
        };
        let mut key = KeyWriter::new();
        key.value(tenant);
        // Formatting a text can't fail.
        KeyScope(format!("{SCOPE_MARK}{}/", key.finish().unwrap_or_default()))
    }

    /// Whether two tenants can have the same key.
    pub(crate) fn shares_keys(&self) -> bool {
        self.with_plain_keys
            .as_ref()
            .is_none_or(|plain| plain.len() > 1)
    }
}

impl KeyScope {
    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    /// Stored keys depend on this format.
    pub(crate) fn apply(&self, key: String) -> String {
        match self.is_empty() {
            true => key,
            false => format!("{}{key}", self.0),
        }
    }

    /// Applies it to the business key of an event, unless that is unique across tenants.
    pub(crate) fn apply_to_event(&self, event_type: &str, key: String) -> String {
        match self.is_empty() || KeyedEvent::is_unique(event_type) {
            true => key,
            false => self.apply(key),
        }
    }
}

/// Other settings, such as `role`, belong to the server.
fn is_custom_setting(name: &str) -> bool {
    let is_name = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
            && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    };
    name.contains('.') && name.split('.').all(is_name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn different_tenants_or_values_never_give_the_same_key() {
        let tenants = Tenants::header("tenant").separate_keys_except(["a"]);
        let mut random = fastrand::Rng::with_seed(1);
        let mut text = || {
            let parts =
                (0..random.usize(1..4)).map(|_| random.choice(["a", "@", "/", "%40", "%2F"]));
            parts.flatten().collect::<String>()
        };
        let mut seen = BTreeMap::new();
        for _ in 0..20_000 {
            let tenant = text();
            let value = text();
            let mut key = KeyWriter::new();
            key.value(&value);
            let key = tenants.scope(Some(&tenant)).apply(key.finish().unwrap());
            let pair = (tenant, value);
            assert_eq!(*seen.entry(key).or_insert(pair.clone()), pair);
        }
        assert_eq!(tenants.scope(Some("a")).apply("7".into()), "7");
        assert_eq!(tenants.scope(Some("b/c")).apply("7".into()), "@b%2Fc/7");
    }

    #[test]
    fn a_tenant_is_one_schema_that_is_not_special() {
        let tenants = &*Box::leak(Box::new(Tenants::header("tenant").schemas("", "blue")));
        let settings = tenants.settings(Some(r#"a", "b"#)).unwrap();
        assert_eq!(settings.value.unwrap(), r#""a"", ""b""#);
        for tenant in ["$user", "pg_temp", " a", "a\0", &"a".repeat(64)] {
            assert!(tenants.check_tenant(tenant).is_err(), "{tenant}");
        }
        assert_eq!(tenants.check_tenant(&"a".repeat(63)), Ok(()));
    }

    #[test]
    fn a_setting_of_the_server_is_refused() {
        for name in ["role", "search_path", "app.", "app tenant.x", "1.a"] {
            assert!(
                Tenants::header("t").setting(name).check().is_err(),
                "{name}"
            );
        }
        assert_eq!(Tenants::header("t").setting("app.tenant_1").check(), Ok(()));
    }
}
