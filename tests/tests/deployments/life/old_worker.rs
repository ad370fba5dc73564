//! A worker of version 0.1.28, with the handlers of `program.rs`.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

pub fn build() -> PathBuf {
    let module = "tests/deployments/program.rs";
    outbox_tests::build_old_program(env!("CARGO_TARGET_TMPDIR"), "worker", &[module])
}

/// Its standard input ends when it is dropped, which shuts it down.
pub struct OldWorker(Child);

impl OldWorker {
    pub fn start(program: &Path, url: &str) -> Self {
        let mut command = Command::new(program);
        command
            .env("DATABASE_URL", url)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let (mut worker, mut line) = (Self(command.spawn().unwrap()), String::new());
        let mut output = BufReader::new(worker.0.stdout.take().unwrap());
        output.read_line(&mut line).unwrap();
        assert_eq!(line, "started\n");
        worker
    }

    pub fn stop(mut self) {
        assert!(self.0.wait().unwrap().success());
    }
}
