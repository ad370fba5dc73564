mod proxy;

use std::sync::Arc;

use anyhow::Result;
use outbox_console::{Access, Console, LocalServer};
use outbox_runtime::app::shutdown_signal;
use outbox_runtime::dead_letters::Note;

use crate::args::operator_name;
use crate::errors::explain;
use crate::output::{Report, Severity, Text};
use crate::session::Session;

#[derive(clap::Args)]
#[command(
    after_help = "Without --listen, it listens on loopback until Ctrl-C. Its URL has a random token, so keep it secret.
From another machine: ssh -L 8080:127.0.0.1:8080 HOST outbox console --port 8080"
)]
pub(crate) struct Args {
    /// The port on 127.0.0.1 [default: a free one]
    #[arg(long)]
    port: Option<u16>,
    /// Allow no changes
    #[arg(long)]
    read_only: bool,
    /// Allow the pages to show payloads, headers and the states of sagas
    #[arg(long)]
    show_payload: bool,
    /// Your name in the audit [default: the system's user]
    #[arg(long, value_name = "NAME", conflicts_with = "read_only")]
    by: Option<String>,
    #[command(flatten)]
    proxy: proxy::ProxyArgs,
}

#[derive(serde::Serialize)]
struct Started<'a> {
    url: &'a str,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let mut console = Console::default();
        for database in session.databases()? {
            let database = Arc::new(database.clone());
            console = console.service_with(database.name.clone(), move || {
                let database = Arc::clone(&database);
                async move {
                    let opened = database.open_without_warning().await;
                    opened.map_err(|error| explain(&error))
                }
            });
        }
        let (read_only, show_payload) = (self.read_only, self.show_payload);
        if self.proxy.listen.is_some() {
            let of_operator = move |user: &str| access((!read_only).then_some(user), show_payload);
            return self.proxy.serve(session, console, of_operator).await;
        }
        let operator = match read_only {
            true => None,
            // An invalid name would otherwise fail at the first change.
            false => Some(Note::new(&operator_name(self.by.as_deref())?, "-")?),
        };
        let access = access(operator.as_ref().map(Note::operator), show_payload);
        let shutdown = shutdown_signal();
        let server = LocalServer::bind(self.port.unwrap_or(0), console, access).await?;
        session.print(&Started { url: server.url() })?;
        server.run_until(shutdown).await;
        Ok(Severity::Ok)
    }
}

fn access(operator: Option<&str>, show_payload: bool) -> Access {
    let access = operator.map_or(Access::view(), Access::operate);
    match show_payload {
        true => access,
        false => access.without_payloads(),
    }
}

impl Report for Started<'_> {
    fn write(&self, text: &mut Text) {
        text.line(self.url);
        text.line("Open this URL in a browser. Ctrl-C stops the console.");
    }
}
