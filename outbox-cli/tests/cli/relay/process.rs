//! A running `outbox relay`, and a client for its port.

use std::process::Stdio;
use std::sync::{Arc, Mutex};

use outbox_test_support::eventually;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::{Child, Command};

pub const PASSWORD: &str = "hunter2";

/// Returns the URL of a broker that closes each connection.
pub async fn broken_broker() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move { while listener.accept().await.is_ok() {} });
    format!("nats://ada:{PASSWORD}@{address}")
}

pub struct Relay {
    child: Child,
    log: Arc<Mutex<Vec<String>>>,
    address: String,
}

impl Relay {
    /// Starts it on a free port, and waits until it listens.
    pub async fn start(command: &mut Command) -> Self {
        command.env("OUTBOX_RELAY_LISTEN", "127.0.0.1:0\n");
        let mut child = command.stderr(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let log = Arc::<Mutex<Vec<String>>>::default();
        let written = Arc::clone(&log);
        tokio::spawn(async move {
            while let Some(line) = lines.next_line().await.unwrap() {
                written.lock().unwrap().push(line);
            }
        });
        let address = String::new();
        let mut relay = Self {
            child,
            log,
            address,
        };
        let line = relay.line_with("listening on").await;
        relay.address = line.split('/').nth(2).unwrap().to_owned();
        relay
    }

    pub fn log(&self) -> Vec<String> {
        self.log.lock().unwrap().clone()
    }

    /// Waits for a line of the log.
    pub async fn line_with(&self, part: &str) -> String {
        let find = || self.log().into_iter().find(|line| line.contains(part));
        eventually!(find().is_some(), "no {part:?} in {:#?}", self.log());
        find().unwrap()
    }

    pub async fn connect(&self) -> TcpStream {
        TcpStream::connect(&self.address).await.unwrap()
    }

    /// Returns the response. It is incomplete if the connection is reset.
    pub async fn send(&self, request: &str) -> String {
        let (mut stream, mut response) = (self.connect().await, Vec::new());
        let _ = stream.write_all(request.as_bytes()).await;
        let _ = stream.read_to_end(&mut response).await;
        String::from_utf8(response).unwrap()
    }

    /// Returns the status and the body.
    pub async fn get(&self, path: &str) -> (u16, String) {
        let request = format!("GET {path} HTTP/1.1\r\nHost: relay\r\n\r\n");
        let response = self.send(&request).await;
        assert!(!response.contains(PASSWORD), "{response}");
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        (head[9..12].parse().unwrap(), body.to_owned())
    }

    pub async fn wait_for(&self, path: &str, status: u16, part: &str) {
        let mut found;
        eventually!(
            {
                found = self.get(path).await;
                found.0 == status && found.1.contains(part)
            },
            "{path} lacks {part:?}: {found:?}"
        );
    }

    pub async fn stop(mut self) {
        let kill = format!("kill -TERM {}", self.child.id().unwrap());
        let sent = Command::new("sh").args(["-c", &kill]).status().await;
        assert!(sent.unwrap().success());
        let status = self.child.wait().await.unwrap();
        assert_eq!(status.code(), Some(0), "{:#?}", self.log());
        assert!(!self.log().concat().contains(PASSWORD));
    }
}
