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
    after_help = "It listens on loopback until Ctrl-C. Its URL has a random token, so keep it secret.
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
                async move { database.open().await.map_err(|error| explain(&error)) }
            });
        }
        let shutdown = shutdown_signal();
        let server = LocalServer::bind(self.port.unwrap_or(0), console, self.access()?).await?;
        session.print(&Started { url: server.url() })?;
        server.run_until(shutdown).await;
        Ok(Severity::Ok)
    }

    fn access(&self) -> Result<Access> {
        let access = match self.read_only {
            true => Access::view(),
            // An invalid name would otherwise fail at the first change.
            false => {
                Access::operate(Note::new(&operator_name(self.by.as_deref())?, "-")?.operator())
            }
        };
        Ok(match self.show_payload {
            true => access,
            false => access.without_payloads(),
        })
    }
}

impl Report for Started<'_> {
    fn write(&self, text: &mut Text) {
        text.unwrapped(self.url);
        text.line("Open this URL in a browser. Ctrl-C stops the console.");
    }
}
