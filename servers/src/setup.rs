use std::path::PathBuf;

/// Options of a server.
#[derive(Debug, Clone)]
pub struct Setup {
    pub(crate) credentials: Option<(String, String)>,
    pub(crate) tls: bool,
    pub(crate) client_certificate: bool,
    pub(crate) settings: String,
    pub(crate) durable: bool,
    pub(crate) environment: Vec<(String, String)>,
    pub(crate) program: Option<PathBuf>,
    pub(crate) node: Option<Node>,
    /// The port of the server that this one is a standby of.
    pub(crate) primary: Option<u16>,
    pub(crate) is_cancelled: fn() -> bool,
}

/// A node of a cluster.
#[derive(Debug, Clone)]
pub(crate) struct Node {
    /// Begins with 1.
    pub(crate) id: usize,
    pub(crate) port: u16,
    /// The ports on which the nodes talk to each other, in the order of the ids.
    pub(crate) peers: Vec<u16>,
}

impl Default for Setup {
    fn default() -> Self {
        Self {
            credentials: None,
            tls: false,
            client_certificate: false,
            settings: String::new(),
            durable: false,
            environment: Vec::new(),
            program: None,
            node: None,
            primary: None,
            is_cancelled: || false,
        }
    }
}

impl Setup {
    /// Requires this user and password; the server's URL contains them. Default: no authentication.
    #[must_use]
    pub fn credentials(mut self, user: impl Into<String>, password: impl Into<String>) -> Self {
        self.credentials = Some((user.into(), password.into()));
        self
    }

    /// Accepts only TLS, with a certificate for `localhost` and `127.0.0.1` that
    /// [`Server::ca`](crate::Server::ca) has signed. Default: false.
    #[must_use]
    pub fn tls(mut self, tls: bool) -> Self {
        self.tls = tls;
        self
    }

    /// Accepts only TLS with the [client's certificate](crate::Server::client_certificate).
    #[must_use]
    pub fn client_certificate(mut self) -> Self {
        (self.tls, self.client_certificate) = (true, true);
        self
    }

    /// Adds a line to the configuration file of a broker, or a setting of a database as `name=value`.
    #[must_use]
    pub fn setting(mut self, line: &str) -> Self {
        self.settings.extend([line, "\n"]);
        self
    }

    /// Runs a database with its default settings, so that a commit survives a power failure: for
    /// benchmarks. Default: false; a commit then survives only a crash of the server.
    #[must_use]
    pub fn durable(mut self, durable: bool) -> Self {
        self.durable = durable;
        self
    }

    /// Sets an environment variable of the server.
    #[must_use]
    pub fn environment(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        self.environment.push((name.into(), value.into()));
        self
    }

    /// Runs this program instead of the installed one, for example another version.
    #[must_use]
    pub fn program(mut self, program: impl Into<PathBuf>) -> Self {
        self.program = Some(program.into());
        self
    }

    /// Cancels the start once this function returns true. It is called while the server starts.
    #[must_use]
    pub fn cancel_if(mut self, is_cancelled: fn() -> bool) -> Self {
        self.is_cancelled = is_cancelled;
        self
    }
}
