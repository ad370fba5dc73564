//! Runs the program and stops it with Ctrl-C.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process};

/// Kills the program if the test fails.
struct Program(Child);

impl Drop for Program {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Runs the program until it has printed a line, and returns that line. It must be the only one.
fn run(folder: &Path, arguments: &[&str]) -> String {
    let child = Command::new(env!("CARGO_BIN_EXE_hello"))
        .current_dir(folder)
        .args(arguments)
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut program = Program(child);
    let mut lines = BufReader::new(program.0.stdout.take().unwrap()).lines();
    let line = lines.next().unwrap().unwrap();
    kill_process(Pid::from_child(&program.0), Signal::INT).unwrap();
    assert!(program.0.wait().unwrap().success());
    assert!(lines.next().is_none());
    line
}

#[test]
fn each_order_is_confirmed_once() {
    let folder = tempfile::tempdir().unwrap();
    assert_eq!(run(folder.path(), &[]), "order-1 is confirmed");
    assert_eq!(run(folder.path(), &["order-2"]), "order-2 is confirmed");
}
