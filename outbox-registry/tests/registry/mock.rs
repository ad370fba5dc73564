//! A registry with one subject. Its rules compare only the outermost fields, as Confluent's would.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;

use serde_json::{Value, json};

use crate::run;

#[derive(Default)]
pub struct State {
    pub versions: Vec<Value>,
    /// Without one, the rule is BACKWARD.
    pub rule: Option<String>,
    /// The response to each new schema.
    pub refusal: Option<(u16, Value)>,
    /// The number of requests that have used it as their proxy.
    pub proxied: usize,
}

pub struct Mock {
    pub url: String,
    state: Arc<Mutex<State>>,
}

impl Mock {
    pub fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let state = Arc::new(Mutex::new(State::default()));
        let shared = Arc::clone(&state);
        thread::spawn(move || {
            for stream in listener.incoming() {
                shared
                    .lock()
                    .unwrap()
                    .serve(&mut BufReader::new(stream.unwrap()));
            }
        });
        Self { url, state }
    }

    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    /// Runs the command with this registry. Spaces separate the arguments.
    pub fn publish(&self, folder: impl AsRef<Path>, arguments: &str) -> (i32, String) {
        let arguments = Vec::from_iter(arguments.split_whitespace());
        run(folder, &arguments, &[("SCHEMA_REGISTRY_URL", &self.url)])
    }
}

impl State {
    fn serve(&mut self, stream: &mut BufReader<TcpStream>) {
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            assert!(stream.read_line(&mut head).unwrap() > 0);
        }
        let length = head
            .lines()
            .find_map(|line| line.strip_prefix("content-length: "));
        let mut body = vec![0; length.map_or(0, |length| length.parse().unwrap())];
        stream.read_exact(&mut body).unwrap();
        let mut request = head.split(" HTTP/").next().unwrap().to_owned();
        // A proxy gets the whole URL. It answers the request itself.
        if let Some((method, url)) = request.split_once("http://") {
            self.proxied += 1;
            request = format!("{method}/{}", url.split_once('/').unwrap().1);
        }
        let (status, body) =
            self.answer(&request, &serde_json::from_slice(&body).unwrap_or_default());
        let body = body.to_string();
        let response = format!(
            "HTTP/1.1 {status} Status\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        stream.get_mut().write_all(response.as_bytes()).unwrap();
    }

    fn answer(&mut self, request: &str, body: &Value) -> (u16, Value) {
        let schema = serde_json::from_str(body["schema"].as_str().unwrap_or("null")).unwrap();
        let (request, query) = request.split_once('?').unwrap_or((request, ""));
        let missing = (404, json!({ "error_code": 40403 }));
        match (request, self.incompatibility(&schema)) {
            ("POST /subjects/paid.v1", _) if self.versions.contains(&schema) => {
                (200, json!({ "id": 1 }))
            }
            ("POST /subjects/paid.v1", _) => missing,
            ("GET /subjects/paid.v1/versions/latest", _) => match self.versions.last() {
                Some(newest) => (200, json!({ "id": 1, "schema": format!("{newest:#}") })),
                None => missing,
            },
            ("PUT /config/paid.v1", _) => {
                self.rule = body["compatibility"].as_str().map(str::to_owned);
                (200, body.clone())
            }
            _ if self.refusal.is_some() => self.refusal.clone().unwrap(),
            ("POST /compatibility/subjects/paid.v1/versions/latest", reason) => {
                let messages = Vec::from_iter(reason.iter().filter(|_| query == "verbose=true"));
                (
                    200,
                    json!({ "is_compatible": reason.is_none(), "messages": messages }),
                )
            }
            ("POST /subjects/paid.v1/versions", Some(reason)) => {
                (409, json!({ "error_code": 409, "message": reason }))
            }
            ("POST /subjects/paid.v1/versions", None) => {
                self.versions.push(schema);
                (200, json!({ "id": 1 }))
            }
            _ => (400, json!({ "message": request })),
        }
    }

    fn incompatibility(&self, new: &Value) -> Option<String> {
        let old = self.versions.last()?;
        match self.rule.as_deref().unwrap_or("BACKWARD") {
            "BACKWARD" => (new["properties"].as_object()?.keys())
                .find(|name| old["properties"].get(name).is_none())
                .map(|name| format!("{name} was added")),
            "FORWARD" => (old["required"].as_array()?.iter())
                .find(|name| {
                    new["required"]
                        .as_array()
                        .is_none_or(|all| !all.contains(name))
                })
                .map(|name| format!("{name} is optional")),
            _ => None,
        }
    }
}
