//! PostgreSQL.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, chown};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};
use rustix::process::{Signal, geteuid};

use super::{Instance, Recipe};
use crate::command::{self, capture};
use crate::ports;
use crate::process::Process;

pub(super) struct Postgres;

/// `fsync` and `full_page_writes` only protect against a power failure, which no test server survives.
/// `synchronous_commit` stays on, so a killed server loses no committed transaction.
/// Autovacuum would visit the database of each finished test every minute.
const SETTINGS: [&str; 7] = [
    "-cautovacuum=off",
    "-cwal_level=logical",
    "-cmax_connections=250",
    "-cmax_wal_senders=20",
    "-cmax_replication_slots=20",
    "-cfsync=off",
    "-cfull_page_writes=off",
];

/// For benchmarks: everything else has its default.
const DURABLE_SETTINGS: [&str; 1] = ["-cmax_connections=250"];

impl Recipe for Postgres {
    /// Searches `PATH`, then Debian's folders, newest version first.
    fn find(&self) -> Result<PathBuf> {
        let in_path = command::find("postgres").and_then(|file| Some(file.parent()?.to_owned()));
        in_path
            .into_iter()
            .chain(debian_folders())
            .find(|folder| {
                ["postgres", "initdb"]
                    .iter()
                    .all(|binary| folder.join(binary).is_file())
            })
            .map(|folder| folder.join("postgres"))
            .context("programs `postgres` and `initdb` not found")
    }

    fn prepare(&self, instance: &Instance) -> Result<()> {
        let owner = owner()?;
        if let Some((user, group)) = owner {
            chown(&instance.folder, Some(user), Some(group))?;
        }
        let credentials = instance.setup.credentials.as_ref();
        let (user, method) = match credentials {
            Some((user, _)) => (user.as_str(), "scram-sha-256"),
            None => ("postgres", "trust"),
        };
        let mut command;
        if let Some(port) = instance.setup.primary {
            command = Command::new(instance.tool("pg_basebackup"));
            command
                .args(["--host=127.0.0.1", &format!("--port={port}")])
                .args(["--checkpoint=fast", "--write-recovery-conf"]);
        } else {
            command = Command::new(instance.program.with_file_name("initdb"));
            command.args(["--encoding=UTF8", "--no-locale"]);
            command.arg(format!("--auth={method}"));
            if let Some((_, password)) = credentials {
                command
                    .arg("--pwfile")
                    .arg(instance.write("password", password)?);
            }
        }
        run_as(&mut command, owner);
        command
            .current_dir(&instance.folder)
            .args(["--username", user, "--no-sync", "--pgdata"])
            .arg(data(instance));
        capture(&mut command)?;
        if let Some(certificates) = &instance.certificates {
            // PostgreSQL refuses a key that other users can read.
            fs::set_permissions(&certificates.key, Permissions::from_mode(0o600))?;
            let (user, group) = owner.unzip();
            chown(&certificates.key, user, group)?;
            let client = match instance.setup.client_certificate {
                true => "clientcert=verify-ca",
                false => "",
            };
            let rule = format!("hostssl all all 127.0.0.1/32 {method} {client}\n");
            instance.write("data/pg_hba.conf", &rule)?;
        }
        Ok(())
    }

    fn launch(&self, instance: &Instance, processes: &mut Vec<Process>) -> Result<()> {
        // PostgreSQL refuses to start if a killed server left this file and its process id is in use again.
        let _none = fs::remove_file(status_file(instance));
        // SIGINT is PostgreSQL's fast shutdown, which closes all sessions.
        let settings = match instance.setup.durable {
            true => &DURABLE_SETTINGS[..],
            false => &SETTINGS,
        };
        let mut command = instance.command(&instance.program, "INT");
        run_as(&mut command, owner()?);
        command.arg("-D").arg(data(instance));
        command
            .args(["-p", &instance.port.to_string()])
            .args(["-clisten_addresses=127.0.0.1", "-cunix_socket_directories="])
            .args(settings)
            .args(
                instance
                    .setup
                    .settings
                    .lines()
                    .map(|line| format!("-c{line}")),
            );
        if let Some(certificates) = &instance.certificates {
            command.arg("-cssl=on");
            for (name, file) in [
                ("ca", &certificates.ca),
                ("cert", &certificates.certificate),
                ("key", &certificates.key),
            ] {
                command.arg(format!("-cssl_{name}_file={}", file.display()));
            }
        }
        processes.push(instance.spawn(command, "postgres")?);
        Ok(())
    }

    /// While the server starts, it answers a login with an error.
    fn is_ready(&self, instance: &Instance) -> bool {
        // Length, protocol version 3.0, user.
        let login = b"\0\0\0\x17\0\x03\0\0user\0postgres\0\0";
        let answer = ports::request(instance.port, login, |answer| !answer.is_empty());
        // A server that accepts only TLS refuses the login with this code.
        answer.starts_with(b"R") || answer.windows(6).any(|field| field == b"C28000")
    }

    fn url(&self, instance: &Instance) -> String {
        instance.address("postgres", "postgres", "postgres@") + "/postgres"
    }

    fn stop_signal(&self) -> Signal {
        Signal::INT
    }

    fn uses_shared_memory(&self) -> bool {
        true
    }

    /// The seventh line of the status file contains the key and the id of the shared memory.
    fn remove_shared_memory(&self, instance: &Instance) {
        let text = fs::read_to_string(status_file(instance)).unwrap_or_default();
        let line = text.lines().nth(6).unwrap_or_default();
        if let Some(id) = line.split_whitespace().nth(1) {
            let _gone = capture(Command::new("ipcrm").args(["-m", id]));
        }
    }
}

fn data(instance: &Instance) -> PathBuf {
    instance.folder.join("data")
}

/// Exists while the server runs, and after it was killed.
fn status_file(instance: &Instance) -> PathBuf {
    data(instance).join("postmaster.pid")
}

fn debian_folders() -> Vec<PathBuf> {
    let entries = fs::read_dir("/usr/lib/postgresql")
        .into_iter()
        .flatten()
        .flatten();
    let mut versions: Vec<(u32, PathBuf)> = entries
        .filter_map(|entry| {
            let version = entry.file_name().to_str()?.parse().ok()?;
            Some((version, entry.path().join("bin")))
        })
        .collect();
    versions.sort_by_key(|(version, _)| std::cmp::Reverse(*version));
    versions.into_iter().map(|(_, folder)| folder).collect()
}

/// The user and group that the server runs as: PostgreSQL refuses to run as root.
fn owner() -> Result<Option<(u32, u32)>> {
    if !geteuid().is_root() {
        return Ok(None);
    }
    let id = |flag: &str| -> Result<u32> {
        let text = capture(Command::new("id").args([flag, "postgres"])).context(
            "PostgreSQL does not run as root: create the user `postgres`, or run this command as \
             another user",
        )?;
        Ok(text.trim().parse()?)
    };
    Ok(Some((id("-u")?, id("-g")?)))
}

fn run_as(command: &mut Command, owner: Option<(u32, u32)>) {
    if let Some((user, group)) = owner {
        command.uid(user).gid(group);
    }
}
