//! The console of a team, behind a proxy that authenticates its users.
//!
//! Any client can set the header with the user's name. So the proxy also sends a secret.

use std::env;
use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName};
use outbox_console::{Access, Console};
use outbox_runtime::app::shutdown_signal;
use subtle::ConstantTimeEq;

use crate::http::{self, Limits};
use crate::output::{Report, Severity, Text};
use crate::session::Session;

const SECRET_VARIABLE: &str = "OUTBOX_CONSOLE_SECRET";
const SECRET_HEADER: HeaderName = HeaderName::from_static("x-outbox-secret");
const MIN_SECRET_BYTES: usize = 16;
/// A change sends its progress for a long time, and proxies send large cookies.
const LIMITS: Limits = Limits {
    time: Duration::from_hours(1),
    header_bytes: 64 << 10,
};

#[derive(clap::Args)]
#[command(next_help_heading = "For a team")]
pub(super) struct ProxyArgs {
    /// Listen at this address, such as 0.0.0.0:8080, behind a proxy that authenticates the users
    ///
    /// The proxy must send the value of the variable OUTBOX_CONSOLE_SECRET in the header X-Outbox-Secret.
    #[arg(long, value_name = "ADDRESS", requires = "user_header", conflicts_with_all = ["port", "by"])]
    pub(super) listen: Option<SocketAddr>,
    /// The header in which the proxy names the user, such as X-Forwarded-Email
    #[arg(long, value_name = "NAME", requires = "listen")]
    user_header: Option<HeaderName>,
    /// The users who may make changes, separated by commas, or * for all. Only they see payloads [default: nobody]
    #[arg(long, value_name = "USERS", value_delimiter = ',', requires = "listen")]
    operators: Vec<String>,
}

#[derive(serde::Serialize)]
struct Listening {
    address: SocketAddr,
}

impl ProxyArgs {
    /// `of_operator` returns the access of a user in `--operators`.
    pub(super) async fn serve(
        self,
        session: &Session,
        console: Console,
        of_operator: impl Fn(&str) -> Access + Send + Sync + 'static,
    ) -> Result<Severity> {
        let (address, user_header) = self
            .listen
            .zip(self.user_header)
            .context("`--listen` needs `--user-header`")?;
        ensure!(
            ![SECRET_HEADER.as_str(), "authorization", "cookie"].contains(&user_header.as_str()),
            "the audit would store the secret in `{user_header}`; pass the header with the user's name to `--user-header`"
        );
        let secret = env::var(SECRET_VARIABLE)
            .unwrap_or_default()
            .trim()
            .to_owned();
        ensure!(
            secret.len() >= MIN_SECRET_BYTES,
            "`--listen` needs a secret of at least {MIN_SECRET_BYTES} characters in {SECRET_VARIABLE}; create one with \
             `openssl rand -hex 32`, and let the proxy send it in the header X-Outbox-Secret"
        );
        let console = console.access(move |request: &Parts| {
            let given = only_value(&request.headers, &SECRET_HEADER).unwrap_or_default();
            let is_from_proxy = bool::from(given.as_bytes().ct_eq(secret.as_bytes()));
            let mut operators = self.operators.iter().map(|name| name.trim());
            match only_value(&request.headers, &user_header).filter(|_| is_from_proxy) {
                None => Access::none(),
                Some(user) if operators.any(|name| name == "*" || name == user) => {
                    of_operator(user)
                }
                Some(_) => Access::view().without_payloads(),
            }
        });
        let (shutdown, listener) = (shutdown_signal(), http::bind(address).await?);
        session.print(&Listening {
            address: listener.local_addr()?,
        })?;
        tokio::select! {
            never = http::serve(listener, console.into_router(), LIMITS) => match never {},
            () = shutdown => Ok(Severity::Ok),
        }
    }
}

/// Returns `None` for several values, because a proxy can add its own to that of the client.
fn only_value<'a>(headers: &'a HeaderMap, name: &HeaderName) -> Option<&'a str> {
    let mut values = headers.get_all(name).iter();
    let value = str::from_utf8(values.next()?.as_bytes()).ok()?.trim();
    (values.next().is_none() && !value.is_empty()).then_some(value)
}

impl Report for Listening {
    fn write(&self, text: &mut Text) {
        text.line(format!("http://{}/", self.address));
        text.line(
            "Each request needs the header X-Outbox-Secret, and the header with the user's name.",
        );
    }
}
