use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;
use std::{fmt, io};

use axum::Router;
use axum::extract::OriginalUri;
use axum::http::request::Parts;
use axum::http::uri::Authority;
use axum::http::{StatusCode, header};
use futures_util::FutureExt;
use subtle::ConstantTimeEq;
use tokio::net::TcpListener;

use crate::{Access, Console};

/// The time that open requests get after the shutdown.
const GRACE: Duration = Duration::from_secs(2);

/// Serves a console to one user on loopback, as `outbox console` does.
///
/// Its URL contains a random token, so other users of the machine and other web pages have no access.
///
/// ```no_run
/// use outbox_console::{Access, Console, LocalServer, LocalServerError};
/// use outbox_runtime::app::shutdown_signal;
///
/// async fn serve(console: Console) -> Result<(), LocalServerError> {
///     let server = LocalServer::bind(0, console, Access::view()).await?;
///     println!("{}", server.url());
///     server.run_until(shutdown_signal()).await;
///     Ok(())
/// }
/// ```
pub struct LocalServer {
    listener: TcpListener,
    router: Router,
    url: String,
}

/// An error when starting a [`LocalServer`].
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum LocalServerError {
    /// The port is in use, or needs privileges.
    #[error("can't listen at {address}; use another port, or 0 for a free one")]
    Bind {
        /// The requested address.
        address: SocketAddr,
        /// The error of the system.
        source: io::Error,
    },
    /// The system has no source of random numbers.
    #[error("can't create a random token: {0}")]
    Random(String),
}

impl LocalServer {
    /// Listens at a port of 127.0.0.1. With 0, the system selects a free one. The user of the URL has this `access`.
    ///
    /// # Errors
    /// [`LocalServerError`] if the port can't be used.
    pub async fn bind(
        port: u16,
        console: Console,
        access: Access,
    ) -> Result<Self, LocalServerError> {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let failed = |source| LocalServerError::Bind { address, source };
        let listener = TcpListener::bind(address).await.map_err(failed)?;
        let mut bytes = [0; 16];
        getrandom::fill(&mut bytes).map_err(|error| LocalServerError::Random(error.to_string()))?;
        let token = format!("{:032x}", u128::from_le_bytes(bytes));
        let url = format!("http://{}/{token}/", listener.local_addr().map_err(failed)?);
        // A cookie would also be sent to all other ports of the machine.
        let console = console.access(move |request| {
            match is_for_loopback(request) && has_token(request, &token) {
                true => access.clone(),
                false => Access::none(),
            }
        });
        let hint = "Open the whole URL that the program has printed.\n";
        let router = Router::new()
            .nest_service("/{token}", console.into_router())
            .fallback((StatusCode::FORBIDDEN, hint));
        Ok(Self {
            listener,
            router,
            url,
        })
    }

    /// The URL with the token. It ends with a slash.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Serves until `shutdown` resolves, and then waits up to 2 s for open requests.
    ///
    /// # Cancel safety
    /// Cancel safe. A change that has begun continues while the tokio runtime runs.
    pub async fn run_until(self, shutdown: impl Future<Output = ()> + Send + 'static) {
        let shutdown = shutdown.shared();
        let server = axum::serve(self.listener, self.router);
        tokio::select! {
            _never_fails = server.with_graceful_shutdown(shutdown.clone()) => {}
            () = shutdown.then(|()| tokio::time::sleep(GRACE)) => {}
        }
    }
}

/// Leaves out the token.
impl fmt::Debug for LocalServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (f.debug_struct("LocalServer")
            .field("listener", &self.listener))
        .finish_non_exhaustive()
    }
}

/// Refuses DNS rebinding. The port is free, because an SSH tunnel can change it.
fn is_for_loopback(request: &Parts) -> bool {
    let host = request.headers.get(header::HOST);
    let host = host.and_then(|host| Authority::try_from(host.as_bytes()).ok());
    host.is_some_and(|host| matches!(host.host(), "127.0.0.1" | "localhost" | "[::1]"))
}

fn has_token(request: &Parts, token: &str) -> bool {
    let uri = request.extensions.get::<OriginalUri>();
    let given = uri.and_then(|uri| uri.path().split('/').nth(1));
    given.is_some_and(|given| given.as_bytes().ct_eq(token.as_bytes()).into())
}
