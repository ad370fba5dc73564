//! The requests of Confluent's API.

use std::env::{self, VarError};
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};
use ureq::http::{HeaderValue, Method, Request, Uri};
use ureq::tls::{Certificate, RootCerts, TlsConfig};
use ureq::{Agent, Proxy};

const TIMEOUT: Duration = Duration::from_secs(30);
const MEDIA_TYPE: &str = "application/vnd.schemaregistry.v1+json";
const IN_PATH: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'-').remove(b'_');
const MAX_REASON_CHARS: usize = 1_000;
/// The `error_code` of a schema that the registry can't parse. Other errors have the status 422 too.
const INVALID_SCHEMA: u64 = 42201;
const CREDENTIALS: &str =
    "set SCHEMA_REGISTRY_USER and SCHEMA_REGISTRY_PASSWORD, or SCHEMA_REGISTRY_TOKEN";

pub(crate) struct Registry {
    agent: Agent,
    url: String,
    authorization: Option<HeaderValue>,
    /// A response can quote them.
    secrets: Vec<String>,
}

/// Each refusal has the registry's reason.
pub(crate) enum Verdict {
    Accepted,
    Incompatible(String),
    Invalid(String),
    /// The schema is not the cause. For example, the subject is read-only.
    NotAllowed(String),
}

impl Registry {
    /// No error quotes the URL, because it can contain a password by mistake.
    pub(crate) fn new(url: &str) -> Result<Self> {
        let url = url.trim().trim_end_matches('/').to_owned();
        ensure!(
            !url.contains(['@', '?', '#']),
            "the URL has credentials or parameters; remove them, and {CREDENTIALS}"
        );
        let uri = (url.parse::<Uri>().ok())
            .filter(|uri| matches!(uri.scheme_str(), Some("http" | "https")))
            .context("invalid URL; write one such as https://registry.example.com")?;
        let [user, password, token] = ["USER", "PASSWORD", "TOKEN"].map(variable);
        let (header, secrets) = match (user?, password?, token?) {
            (None, None, None) => (None, Vec::new()),
            (None, None, Some(token)) => (Some(format!("Bearer {token}")), vec![token]),
            (Some(user), Some(password), None) => {
                let encoded = BASE64_STANDARD.encode(format!("{user}:{password}"));
                (
                    Some(format!("Basic {encoded}")),
                    vec![encoded, password, user],
                )
            }
            _ => bail!("the credentials are incomplete or ambiguous; {CREDENTIALS}"),
        };
        let authorization = header.map(HeaderValue::try_from).transpose();
        // It fails only if a provider is installed already.
        #[allow(
            deprecated,
            reason = "with a second provider in the workspace, the clients of brokers can't choose one"
        )]
        let _ = rustls::crypto::ring::default_provider().install_default();
        let roots = rustls_native_certs::load_native_certs().certs;
        let roots = match roots.is_empty() {
            true => RootCerts::WebPki,
            false => RootCerts::from(
                roots
                    .iter()
                    .map(|one| Certificate::from_der(one).to_owned()),
            ),
        };
        let settings = Agent::config_builder()
            .tls_config(TlsConfig::builder().root_certs(roots).build())
            .proxy(proxy(&uri))
            .timeout_global(Some(TIMEOUT))
            .http_status_as_error(false)
            .max_redirects(0);
        Ok(Self {
            agent: settings.build().into(),
            url,
            authorization: authorization
                .context("SCHEMA_REGISTRY_TOKEN has a character that no header allows")?,
            secrets,
        })
    }

    /// Whether the subject has this schema in any version.
    pub(crate) fn has(&self, subject: &str, schema: &Value) -> Result<bool> {
        let response = self.send(Method::POST, ["subjects", subject, ""], Some(body(schema)))?;
        self.is_found(&response)
    }

    /// The subject's newest schema, or `None` for a new subject. A schema that is not JSON is `null`.
    pub(crate) fn newest(&self, subject: &str) -> Result<Option<Value>> {
        let response = self.send(Method::GET, ["subjects", subject, "/versions/latest"], None)?;
        let text = response.1.get("schema").and_then(Value::as_str);
        let schema = serde_json::from_str(text.unwrap_or_default()).unwrap_or_default();
        Ok(self.is_found(&response)?.then_some(schema))
    }

    /// Compares the schema with the subject's newest one.
    pub(crate) fn check(&self, subject: &str, schema: &Value) -> Result<Verdict> {
        // Without `verbose`, the response has no reason.
        let path = [
            "compatibility/subjects",
            subject,
            "/versions/latest?verbose=true",
        ];
        let response = self.send(Method::POST, path, Some(body(schema)))?;
        match response.1.get("is_compatible").and_then(Value::as_bool) {
            Some(true) => Ok(Verdict::Accepted),
            Some(false) => Ok(Verdict::Incompatible(self.reason(&response.1))),
            None => self.refusal(&response),
        }
    }

    pub(crate) fn add(&self, subject: &str, schema: &Value) -> Result<Verdict> {
        match self.send(
            Method::POST,
            ["subjects", subject, "/versions"],
            Some(body(schema)),
        )? {
            (200, body) if body.get("id").is_some() => Ok(Verdict::Accepted),
            response => self.refusal(&response),
        }
    }

    pub(crate) fn set_rule(&self, subject: &str, rule: &str) -> Result<()> {
        match self.send(
            Method::PUT,
            ["config", subject, ""],
            Some(json!({ "compatibility": rule })),
        )? {
            (200, _) => Ok(()),
            // Apicurio removes the subject's rule instead, and reports if it has none.
            (404, _) if rule == "NONE" => Ok(()),
            response => Err(self.failure(&response)),
        }
    }

    /// Returns the status, and the body if it is JSON.
    fn send(
        &self,
        method: Method,
        [before, subject, after]: [&str; 3],
        body: Option<Value>,
    ) -> Result<(u16, Value)> {
        let url = format!(
            "{}/{before}/{}{after}",
            self.url,
            utf8_percent_encode(subject, IN_PATH)
        );
        let mut request = Request::builder()
            .method(method)
            .uri(url)
            .header("accept", MEDIA_TYPE);
        if let Some(value) = &self.authorization {
            request = request.header("authorization", value);
        }
        let response = match body {
            Some(body) => self.agent.run(
                request
                    .header("content-type", MEDIA_TYPE)
                    .body(body.to_string())?,
            ),
            None => self.agent.run(request.body(())?),
        };
        let failed = "the request has failed; check the URL, and SSL_CERT_FILE for a certificate of your own";
        let mut response = response.context(failed)?;
        let body = response.body_mut().read_to_vec().context(failed)?;
        Ok((
            response.status().as_u16(),
            serde_json::from_slice(&body).unwrap_or_default(),
        ))
    }

    /// The codes 40401 to 40403 are a missing subject, version and schema. A wrong URL has none of them.
    fn is_found(&self, response: &(u16, Value)) -> Result<bool> {
        match (response.0, error_code(&response.1)) {
            (200, _) if response.1.get("id").is_some() => Ok(true),
            (404, Some(40401..=40403)) => Ok(false),
            // The request that adds or checks the schema gets the same refusal.
            (422, _) => Ok(false),
            _ => Err(self.failure(response)),
        }
    }

    fn refusal(&self, response: &(u16, Value)) -> Result<Verdict> {
        let reason = self.reason(&response.1);
        match (response.0, error_code(&response.1)) {
            (409, _) => Ok(Verdict::Incompatible(reason)),
            (422, Some(INVALID_SCHEMA)) => Ok(Verdict::Invalid(reason)),
            (422, _) => Ok(Verdict::NotAllowed(reason)),
            _ => Err(self.failure(response)),
        }
    }

    fn failure(&self, (status, body): &(u16, Value)) -> anyhow::Error {
        let remedy = match status {
            401 => CREDENTIALS,
            403 => "allow these credentials to read and write the subject",
            429 | 500.. => "repeat the command later",
            _ => "check that the URL is the base of Confluent's API, without a redirect",
        };
        anyhow!(
            "the registry has answered {status} ({}); {remedy}",
            self.reason(body)
        )
    }

    /// An error has a `message`, and a check of compatibility has `messages`.
    fn reason(&self, body: &Value) -> String {
        let list = body.get("messages").and_then(Value::as_array);
        let all = body
            .get("message")
            .into_iter()
            .chain(list.into_iter().flatten());
        let message = match Vec::from_iter(all.filter_map(Value::as_str)).as_slice() {
            [] => "no message".to_owned(),
            all => all.join(", "),
        };
        let hidden =
            (self.secrets.iter()).fold(message, |text, secret| text.replace(secret, "***"));
        hidden.chars().take(MAX_REASON_CHARS).collect()
    }
}

/// The proxy of the environment, unless `NO_PROXY` has the registry's host.
fn proxy(registry: &Uri) -> Option<Proxy> {
    let any = Proxy::try_from_env().filter(|proxy| !proxy.is_no_proxy(registry))?;
    if registry.scheme_str() == Some("https") {
        return Some(any);
    }
    // ureq would use `HTTPS_PROXY` for `http` too.
    ["ALL_PROXY", "all_proxy", "HTTP_PROXY", "http_proxy"]
        .into_iter()
        .find_map(|name| Proxy::new(&env::var(name).ok()?).ok())
}

fn error_code(body: &Value) -> Option<u64> {
    body.get("error_code")?.as_u64()
}

fn body(schema: &Value) -> Value {
    json!({ "schemaType": "JSON", "schema": schema.to_string() })
}

/// A CI sets a secret that it lacks to an empty text, and a secret from a file often ends in a newline.
fn variable(name: &str) -> Result<Option<String>> {
    match env::var(format!("SCHEMA_REGISTRY_{name}")) {
        Ok(value) => {
            Ok(Some(value.trim_end_matches(['\r', '\n']).to_owned())
                .filter(|value| !value.is_empty()))
        }
        Err(VarError::NotPresent) => Ok(None),
        Err(VarError::NotUnicode(_)) => bail!("SCHEMA_REGISTRY_{name} is not UTF-8; set it again"),
    }
}
