//! `--console`.

#[path = "../../../../outbox-console/tests/console/slow/browser.rs"]
mod browser;
mod slow;

use std::io::{BufRead, BufReader};
use std::process::{Child, Stdio};

use outbox_servers::command::tied_to_parent;
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

struct Demo {
    program: Child,
    url: String,
    /// The parent of its temporary folder.
    folder: TempDir,
}

impl Demo {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut command = tied_to_parent(env!("CARGO_BIN_EXE_order-fulfilment").as_ref(), "KILL");
        command.arg("--console").env("TMPDIR", folder.path());
        let mut program = command.stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(program.stdout.take().unwrap()).lines();
        let url = lines.next().unwrap().unwrap();
        Self {
            program,
            url,
            folder,
        }
    }

    fn stop(mut self) {
        kill_process(Pid::from_child(&self.program), Signal::INT).unwrap();
        assert!(self.program.wait().unwrap().success());
        assert_eq!(self.folder.path().read_dir().unwrap().count(), 0);
    }
}

#[tokio::test]
async fn one_command_serves_the_incident_and_leaves_no_files() {
    let (demo, client) = (Demo::start(), reqwest::Client::builder().no_proxy().build());
    let page = client
        .unwrap()
        .get(format!("{}failures", demo.url))
        .send()
        .await;
    let page = page.unwrap().text().await.unwrap();
    assert!(page.contains("locked for stocktaking") && page.contains("frozen by the fraud check"));
    demo.stop();
}
