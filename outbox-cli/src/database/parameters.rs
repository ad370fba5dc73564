//! The parameters of a database's URL. Providers add some for other drivers, and sqlx drops those silently.

use std::fs::File;

use outbox_runtime::inspect::text::nearest;
use percent_encoding::percent_decode_str;

/// The parameters that sqlx reads, beside those for files.
const OF_POSTGRES: &str = "sslmode ssl-mode statement-cache-capacity host hostaddr port dbname user password application_name options";
const OF_SQLITE: &str = "mode cache immutable vfs";
const OF_MYSQL: &str = "sslmode ssl-mode statement-cache-capacity charset collation socket timezone time-zone tls-sni-servername";
const MYSQL_ROOT_FILE: &str = "sslca ssl-ca";
const ROOT_FILE: &str = "sslrootcert ssl-root-cert ssl-ca";
const CLIENT_FILES: &str = "sslcert ssl-cert sslkey ssl-key";
const MODE: &str = "sslmode ssl-mode";
/// The names with which other drivers select a schema, in lower case.
const SCHEMA: &str = "schema currentschema current_schema search_path searchpath";

/// A URL without the parameters that sqlx does not read.
#[derive(Clone, Default)]
pub(super) struct Url {
    pub(super) base: String,
    /// Names and values, as they were encoded.
    used: Vec<(String, String)>,
    ignored: Vec<(String, String)>,
    pub(super) schema: Option<String>,
    pub(super) prefix: Option<String>,
}

fn is_one_of(name: &str, names: &str) -> bool {
    names.split(' ').any(|one| one == name)
}

/// Whether it is the parameter of another driver for a schema, or a misspelling of ours.
fn names_schema(name: &str) -> bool {
    is_one_of(&name.to_lowercase(), SCHEMA) || !nearest(name, ["outbox_schema"]).is_empty()
}

fn decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " "))
        .decode_utf8_lossy()
        .into_owned()
}

impl Url {
    pub(super) fn parse(text: &str) -> Self {
        let (base, query) = text.split_once('?').unwrap_or((text, ""));
        let mut url = Self {
            base: base.to_owned(),
            ..Self::default()
        };
        for parameter in query.split('&').filter(|one| !one.is_empty()) {
            let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
            let pair = (name.to_owned(), value.to_owned());
            match decode(name).as_str() {
                "outbox_schema" => url.schema = Some(pair.1),
                "outbox_prefix" => url.prefix = Some(pair.1),
                // With an `@`, it can be the rest of a password. Without that, the URL would name another server.
                name if url.reads(name) || name.contains('@') => url.used.push(pair),
                _ => url.ignored.push(pair),
            }
        }
        url
    }

    pub(super) fn is_mysql(&self) -> bool {
        matches!(self.base.split(':').next(), Some("mysql" | "mariadb"))
    }

    fn reads(&self, name: &str) -> bool {
        match self.base.starts_with("sqlite") {
            true => is_one_of(name, OF_SQLITE),
            false if self.is_mysql() => [OF_MYSQL, MYSQL_ROOT_FILE, CLIENT_FILES]
                .iter()
                .any(|names| is_one_of(name, names)),
            false => {
                name.starts_with("options[")
                    || [OF_POSTGRES, ROOT_FILE, CLIENT_FILES]
                        .iter()
                        .any(|names| is_one_of(name, names))
            }
        }
    }

    fn value(&self, names: &str) -> Option<String> {
        let found = self.used.iter().rfind(|(name, _)| is_one_of(name, names));
        found.map(|(_, value)| decode(value))
    }

    /// The text for sqlx.
    pub(super) fn text(&self) -> String {
        let pairs = Vec::from_iter(
            self.used
                .iter()
                .map(|(name, value)| format!("{name}={value}")),
        );
        match pairs.is_empty() {
            true => self.base.clone(),
            false => format!("{}?{}", self.base, pairs.join("&")),
        }
    }

    /// Applies `sslrootcert=system`, which sqlx would open as a file. As in libpq, it makes `verify-full` the default.
    #[cfg(feature = "postgres")]
    pub(super) fn with_system_roots(
        &self,
        mut options: sqlx::postgres::PgConnectOptions,
    ) -> sqlx::postgres::PgConnectOptions {
        let setting = |names, variable| self.value(names).or_else(|| std::env::var(variable).ok());
        if setting(ROOT_FILE, "PGSSLROOTCERT").as_deref() != Some("system") {
            return options;
        }
        if setting(MODE, "PGSSLMODE").is_none() {
            options = options.ssl_mode(sqlx::postgres::PgSslMode::VerifyFull);
        }
        // sqlx adds Mozilla's authorities, which also serve systems without such a file.
        match openssl_probe::probe().cert_file {
            Some(file) => options.ssl_root_cert(file),
            None => options.ssl_root_cert_from_pem(Vec::new()),
        }
    }

    /// The parameter of another driver that names a schema, and that schema. `None` with `outbox_schema`.
    pub(super) fn ignored_schema(&self) -> Option<(&str, String)> {
        let mut all = self.ignored.iter().filter(|_| self.schema.is_none());
        let (name, value) = all.rfind(|(name, _)| names_schema(name))?;
        Some((
            name,
            decode(value)
                .split(',')
                .next()?
                .trim_matches(['"', ' '])
                .to_owned(),
        ))
    }

    /// A sentence for each parameter that has no effect. The values can be secret.
    pub(super) fn warnings(&self) -> Vec<String> {
        let describe = |(name, _): &(String, String)| {
            let remedy = match name.to_lowercase().as_str() {
                name if names_schema(name) => {
                    "name the schema of the outbox tables with `outbox_schema`"
                }
                name if self.is_mysql() && (name.contains("ssl") || name.contains("tls")) => {
                    "`ssl-mode=verify_identity` requires TLS and verifies the server"
                }
                "ssl" | "tls" | "ssl_mode" | "sslmode" | "sslaccept" | "channel_binding" => {
                    "`sslmode=verify-full` requires TLS and verifies the server"
                }
                name if !nearest(name, ["outbox_prefix"]).is_empty() => {
                    "name the prefix of the outbox tables with `outbox_prefix`"
                }
                _ => "remove it",
            };
            format!("the parameter `{name}` has no effect; {remedy}")
        };
        let mut warnings = Vec::from_iter(self.ignored.iter().map(describe));
        if self.is_mysql() {
            let mode = self.value(MODE).unwrap_or_default().to_lowercase();
            if self.value(MYSQL_ROOT_FILE).is_some() && !mode.starts_with("verify") {
                warnings.push(
                    "the parameter `ssl-ca` has no effect; add `ssl-mode=verify_identity`"
                        .to_owned(),
                );
            }
            return warnings;
        }
        let mode = self.value(MODE).or_else(|| std::env::var("PGSSLMODE").ok());
        if let Some(root) = self.value(ROOT_FILE)
            && mode.map_or(root != "system", |mode| {
                !mode.to_lowercase().starts_with("verify")
            })
        {
            warnings.push(
                "the parameter `sslrootcert` has no effect; add `sslmode=verify-full`".to_owned(),
            );
        }
        warnings
    }

    /// Names a certificate or a key that can't be read. The error of sqlx names neither it nor its parameter.
    pub(super) fn unreadable_file(&self) -> Option<String> {
        let root = if self.is_mysql() {
            MYSQL_ROOT_FILE
        } else {
            ROOT_FILE
        };
        root.split(' ').chain(CLIENT_FILES.split(' ')).find_map(|name| {
            let variable = || std::env::var(format!("PG{}", name.to_uppercase())).ok();
            let path = match self.is_mysql() {
                true => self.value(name),
                false => self.value(name).or_else(variable).filter(|path| path != "system"),
            };
            let path = path.filter(|path| !path.contains("-----"))?;
            let error = File::open(&path).err()?;
            Some(format!("can't read the certificate or key of `{name}`, {path}: {error}; check its path and permissions"))
        })
    }
}
