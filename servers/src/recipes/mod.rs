//! How each kind of server is found and run. A new kind is a file here and a line in [`of`].

mod kafka;
mod mysql;
mod nats;
mod postgres;
mod rabbitmq;
mod redis;

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use rustix::process::Signal;

use crate::command::tied_to_parent;
use crate::process::Process;
use crate::tls::Certificates;
use crate::{Kind, Setup};

pub(crate) use kafka::KAFKA_VERSION;

/// How one kind of server is run.
pub(crate) trait Recipe: Sync {
    /// Finds the program. The error says what is missing.
    fn find(&self) -> Result<PathBuf>;

    /// Creates the data before the first start.
    fn prepare(&self, _site: &Instance) -> Result<()> {
        Ok(())
    }

    /// Starts the processes, the server itself last.
    fn launch(&self, instance: &Instance, processes: &mut Vec<Process>) -> Result<()>;

    /// Whether the server accepts clients.
    fn is_ready(&self, instance: &Instance) -> bool;

    fn url(&self, instance: &Instance) -> String;

    /// The signal for a graceful shutdown.
    fn stop_signal(&self) -> Signal {
        Signal::TERM
    }

    /// Whether only a graceful shutdown removes everything that the server has outside of its folder.
    fn uses_shared_memory(&self) -> bool {
        false
    }

    /// Removes shared memory and other resources of a killed server outside of its folder.
    fn remove_shared_memory(&self, _site: &Instance) {}
}

pub(crate) fn of(kind: Kind) -> &'static dyn Recipe {
    match kind {
        Kind::Postgres => &postgres::Postgres,
        Kind::MySql => &mysql::MySql,
        Kind::Nats => &nats::Nats,
        Kind::RabbitMq => &rabbitmq::RabbitMq,
        Kind::Redis => &redis::Redis,
        Kind::Kafka => &kafka::Kafka,
    }
}

/// The program, folder, port and options of one server.
#[derive(Debug)]
pub(crate) struct Instance {
    pub(crate) program: PathBuf,
    pub(crate) folder: PathBuf,
    pub(crate) port: u16,
    pub(crate) setup: Setup,
    /// Set if the server speaks TLS.
    pub(crate) certificates: Option<Certificates>,
}

impl Instance {
    /// A program next to the server's own. Follows links, because `PATH` may have only some of them.
    pub(crate) fn tool(&self, name: &str) -> PathBuf {
        let program = self.program.canonicalize();
        let program = program.as_ref().unwrap_or(&self.program);
        program.with_file_name(name)
    }

    /// A command that ends with this process.
    fn command(&self, program: &Path, signal: &str) -> Command {
        let mut command = tied_to_parent(program, signal);
        let environment = self.setup.environment.iter();
        command.envs(environment.map(|(name, value)| (name, value)));
        // The server's user may not be allowed to enter the current folder.
        command.current_dir(&self.folder);
        command
    }

    /// Starts a command, with `name` as the name of its log.
    fn spawn(&self, command: Command, name: &str) -> Result<Process> {
        Process::spawn(command, self.folder.join(format!("{name}.log")))
    }

    /// Writes a file and returns its path.
    fn write(&self, name: &str, text: &str) -> Result<PathBuf> {
        let file = self.folder.join(name);
        std::fs::write(&file, text).with_context(|| format!("cannot write {}", file.display()))?;
        Ok(file)
    }

    /// The URL without a path. `default_user` is used without credentials.
    fn address(&self, scheme: &str, tls_scheme: &str, default_user: &str) -> String {
        let scheme = match self.certificates {
            Some(_) => tls_scheme,
            None => scheme,
        };
        let user = match &self.setup.credentials {
            Some((user, password)) => format!("{}:{}@", percent(user), percent(password)),
            None => default_user.to_owned(),
        };
        format!("{scheme}://{user}127.0.0.1:{}", self.port)
    }
}

/// The text in double quotes, as the configuration files of all servers accept it.
fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

/// The text percent-encoded for a URL.
fn percent(text: &str) -> String {
    let encode = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' | b'~' => {
            char::from(byte).to_string()
        }
        other => format!("%{other:02X}"),
    };
    text.bytes().map(encode).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn special_characters_are_escaped() {
        assert_eq!(quoted(r#"a"b\c"#), r#""a\"b\\c""#);
        assert_eq!(percent("a-Z_0.~"), "a-Z_0.~");
        assert_eq!(percent("p@ss:/ä"), "p%40ss%3A%2F%C3%A4");
    }
}
