use std::fs;
use std::path::{Path, PathBuf};

use outbox_servers::{Kind, Server, Setup, StartError};

use super::database::{FaultDb, schema};
use crate::Fixture;

/// What a fault needs to control.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Requirement {
    /// No control: a shared server is enough.
    None,
    /// The server, to restart it or to restore its database.
    Restart,
    /// The server, to replace it with a standby.
    Standby,
    /// The clock of the server.
    Clock,
}

/// The reason why this machine can't run a test.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct NotExercised(pub String);

/// The database of a run.
pub struct TestEnv<DB: FaultDb> {
    pub fixture: Fixture<DB>,
    /// The run's own server, if the fault needs one.
    pub(super) server: Option<Server>,
    /// The clock of the server or the workers, if the fault needs one.
    pub clock: Option<FakeClock>,
}

impl<DB: FaultDb> TestEnv<DB> {
    pub(super) async fn new(
        fixture: Fixture<DB>,
        server: Option<Server>,
        clock: Option<FakeClock>,
    ) -> Self {
        fixture.run_sql(&schema::<DB>()).await;
        Self {
            fixture,
            server,
            clock,
        }
    }
}

pub(super) fn shared_url(kind: Kind) -> Result<String, NotExercised> {
    let variable = kind.variable();
    std::env::var(variable).map_err(|_| NotExercised(format!("{variable} is not set")))
}

/// Starts a run's own database server, with a fake clock if that is required.
pub(super) fn start_database(
    kind: Kind,
    setup: Setup,
    requirement: Requirement,
) -> Result<(Server, Option<FakeClock>), NotExercised> {
    let clock = (requirement == Requirement::Clock)
        .then(FakeClock::new)
        .transpose()?;
    let environment = clock.as_ref().map(FakeClock::environment);
    let setup = environment
        .into_iter()
        .flatten()
        .fold(setup, |setup, (name, value)| setup.environment(name, value));
    Ok((start_server(kind, setup)?, clock))
}

/// Starts a server that no other test uses.
///
/// # Errors
/// [`NotExercised`] if the server is not installed.
///
/// # Panics
/// If the server does not start.
pub(super) fn start_server(kind: Kind, setup: Setup) -> Result<Server, NotExercised> {
    match Server::start_with(kind, setup) {
        Ok(server) => Ok(server),
        Err(error @ StartError::NotInstalled { .. }) => Err(NotExercised(error.to_string())),
        Err(error) => panic!("{error}"),
    }
}

/// Sets the clock of other processes with libfaketime.
#[derive(Debug)]
pub struct FakeClock {
    library: PathBuf,
    file: PathBuf,
    _folder: tempfile::TempDir,
}

impl FakeClock {
    /// Creates a clock without an offset.
    ///
    /// # Errors
    /// [`NotExercised`] if libfaketime is not installed.
    pub fn new() -> Result<Self, NotExercised> {
        let library = library().ok_or_else(|| {
            NotExercised("libfaketime is not installed (Debian's package `faketime`)".to_owned())
        })?;
        let folder = tempfile::tempdir().expect("a temporary folder");
        open_to_all(folder.path());
        let clock = Self {
            library,
            file: folder.path().join("offset"),
            _folder: folder,
        };
        clock.set_offset(0);
        Ok(clock)
    }

    /// Sets the difference to the real time.
    pub fn set_offset(&self, seconds: i64) {
        let next = self.file.with_extension("next");
        fs::write(&next, format!("{seconds:+}\n")).expect("the file is writable");
        fs::rename(next, &self.file).expect("the file is writable");
    }

    /// Environment variables for a process that uses this clock. Its monotonic clock stays real.
    pub fn environment(&self) -> Vec<(String, String)> {
        let text = |path: &Path| path.display().to_string();
        [
            ("LD_PRELOAD", text(&self.library)),
            ("FAKETIME_TIMESTAMP_FILE", text(&self.file)),
            ("FAKETIME_NO_CACHE", "1".to_owned()),
            ("DONT_FAKE_MONOTONIC", "1".to_owned()),
            ("FAKETIME_DONT_FAKE_MONOTONIC", "1".to_owned()),
            ("NO_FAKE_STAT", "1".to_owned()),
        ]
        .map(|(name, value)| (name.to_owned(), value))
        .to_vec()
    }
}

fn library() -> Option<PathBuf> {
    // Debian's folder is /usr/lib/x86_64-linux-gnu/faketime/. Prefers the variant for programs with
    // threads.
    let folders = fs::read_dir("/usr/lib").into_iter().flatten().flatten();
    let folders: Vec<_> = folders
        .map(|folder| folder.path().join("faketime"))
        .collect();
    ["libfaketimeMT.so.1", "libfaketime.so.1"]
        .iter()
        .find_map(|name| {
            let files = folders.iter().map(|folder| folder.join(name));
            files.into_iter().find(|file| file.is_file())
        })
}

/// Lets other users read the files of a folder.
pub(super) fn open_to_all(folder: &Path) {
    use std::os::unix::fs::PermissionsExt;
    let open = fs::Permissions::from_mode(0o755);
    fs::set_permissions(folder, open).expect("the folder belongs to this user");
}
