//! Each kind of server is started, killed, paused and restarted. That a restarted server still has its
//! data is tested by the broker and fault tests of the workspace.

#![allow(clippy::unwrap_used, clippy::panic)]

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use outbox_servers::{Kind, Server};

const TIMEOUT: Duration = Duration::from_secs(30);

fn start(kind: Kind) -> Server {
    Server::start(kind).unwrap()
}

fn is_open(port: u16) -> bool {
    std::net::TcpStream::connect(("127.0.0.1", port)).is_ok()
}

/// Linux reports the end of the parent's thread, not of its process.
#[test]
#[ignore = "needs all servers"]
fn a_server_outlives_the_thread_that_started_it() {
    let starting = thread::spawn(|| start(Kind::Redis));
    let mut server = starting.join().unwrap();
    thread::sleep(Duration::from_millis(300));
    assert!(server.is_running() && is_open(server.port()));
}

/// Set for the process that is killed.
const VICTIM: &str = "OUTBOX_SERVERS_VICTIM";

mod slow {
    use super::*;

    #[test]
    #[ignore = "needs all servers"]
    fn a_server_keeps_its_address_and_releases_its_port() {
        thread::scope(|scope| {
            for kind in Kind::ALL {
                scope.spawn(move || {
                    let mut server = start(kind);
                    let (url, port) = (server.url().to_owned(), server.port());
                    for end in [Server::kill, Server::stop] {
                        end(&mut server);
                        assert!(!server.is_running() && !is_open(port), "{kind}");
                        server.run().unwrap();
                        assert!(server.is_running() && is_open(port), "{kind}");
                        assert_eq!(server.url(), url);
                    }
                    server.pause();
                    assert!(server.is_running(), "{kind}");
                    server.resume();
                    drop(server);
                    assert!(!is_open(port), "{kind}");
                });
            }
        });
    }

    #[test]
    #[ignore = "needs all servers"]
    fn no_server_outlives_the_process_that_started_it() {
        if std::env::var_os(VICTIM).is_some() {
            let servers: Vec<_> = Kind::ALL.into_iter().map(start).collect();
            for server in &servers {
                println!("port {}", server.port());
            }
            println!("ready");
            thread::sleep(Duration::from_secs(600));
            return;
        }
        assert!(outbox_servers::command::find("setpriv").is_some());
        let mut victim = Command::new(std::env::current_exe().unwrap())
            .args([
                "--ignored",
                "--exact",
                "slow::no_server_outlives_the_process_that_started_it",
            ])
            .arg("--nocapture")
            .env(VICTIM, "1")
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let lines = BufReader::new(victim.stdout.take().unwrap()).lines();
        let ports: Vec<u16> = lines
            .map(Result::unwrap)
            .take_while(|line| line != "ready")
            .filter_map(|line| line.strip_prefix("port ")?.parse().ok())
            .collect();
        victim.kill().unwrap();
        victim.wait().unwrap();
        let started = Instant::now();
        for port in ports {
            while is_open(port) {
                assert!(started.elapsed() < TIMEOUT, "{port} is still open");
                thread::sleep(Duration::from_millis(20));
            }
        }
    }
}
