//! MariaDB or MySQL.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, ensure};
use rustix::process::geteuid;

use super::{Instance, Recipe};
use crate::command::{self, capture};
use crate::ports;
use crate::process::Process;

pub(super) struct MySql;

/// A server ignores an option with `loose` that only the other one has. The time zone exposes SQL that assumes UTC.
const SETTINGS: [&str; 7] = [
    "--bind-address=127.0.0.1",
    "--socket=socket",
    "--max-connections=1000",
    "--default-time-zone=+05:30",
    "--loose-mysqlx=OFF",
    "--loose-cte-max-recursion-depth=1000000",
    "--loose-max-recursive-iterations=1000000",
];

/// Each test creates all tables, which is faster without their own files and statistics. A killed server still loses no
/// committed transaction.
const FAST_SETTINGS: [&str; 9] = [
    "--innodb-file-per-table=OFF",
    "--innodb-stats-persistent=OFF",
    "--innodb-doublewrite=OFF",
    "--innodb-flush-log-at-trx-commit=2",
    "--innodb-use-native-aio=OFF",
    "--loose-innodb-log-writer-threads=OFF",
    "--skip-log-bin",
    "--performance-schema=OFF",
    "--max-prepared-stmt-count=100000",
];

impl Recipe for MySql {
    /// Only some versions of MariaDB have the name `mysqld` too.
    fn find(&self) -> Result<PathBuf> {
        let program = command::required("mysqld")
            .or_else(|_| command::required("mariadbd"))?
            .canonicalize()?;
        if program.ends_with("mariadbd") {
            // `mariadb-install-db` needs it, and Debian has it in the client's package.
            command::required("my_print_defaults")?;
        }
        Ok(program)
    }

    fn prepare(&self, instance: &Instance) -> Result<()> {
        ensure!(
            instance.setup.credentials.is_none() && !instance.setup.tls,
            "this test server supports neither credentials nor TLS"
        );
        let (program, options): (_, &[&str]) = match instance.program.ends_with("mariadbd") {
            true => (
                command::required("mariadb-install-db")?,
                &[
                    "--auth-root-authentication-method=normal",
                    "--skip-test-db",
                    "--skip-name-resolve",
                ],
            ),
            false => (instance.program.clone(), &["--initialize-insecure"]),
        };
        capture(Command::new(program).args(location(instance)).args(options)).map(drop)
    }

    fn launch(&self, instance: &Instance, processes: &mut Vec<Process>) -> Result<()> {
        let mut command = instance.command(&instance.program, "KILL");
        command.args(location(instance)).args(SETTINGS);
        command.arg(format!("--port={}", instance.port));
        if !instance.setup.durable {
            command.args(FAST_SETTINGS);
            // MySQL offers TLS by default, which is slow in a debug build.
            command.args(
                instance
                    .program
                    .ends_with("mysqld")
                    .then_some("--tls-version="),
            );
        }
        let settings = instance.setup.settings.lines();
        command.args(settings.map(|line| format!("--{line}")));
        processes.push(instance.spawn(command, "mysqld")?);
        Ok(())
    }

    /// The server greets with a header of four bytes and version 10 of its protocol.
    fn is_ready(&self, instance: &Instance) -> bool {
        ports::request(instance.port, b"", |answer| answer.len() > 4).get(4) == Some(&10)
    }

    fn url(&self, instance: &Instance) -> String {
        instance.address("mysql", "mysql", "root@") + "/mysql"
    }
}

/// The options that keep a server away from the files of others. MariaDB deletes temporary tables in `tmpdir` at startup.
fn location(instance: &Instance) -> Vec<String> {
    let folder = instance.folder.display();
    let mut options = vec![
        "--no-defaults".to_owned(),
        format!("--datadir={folder}/data"),
        format!("--tmpdir={folder}"),
    ];
    options.extend(geteuid().is_root().then(|| "--user=root".to_owned()));
    options
}
