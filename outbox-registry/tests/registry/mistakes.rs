//! Credentials, and input that is wrong.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::thread::{self, JoinHandle};

use serde_json::json;

use crate::{contracts, run};

/// Answers one request with this status, and quotes its authorization. The thread returns the request's head.
fn server(status: &'static str) -> (String, JoinHandle<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    let thread = thread::spawn(move || {
        let (mut stream, mut head) = (BufReader::new(listener.accept().unwrap().0), String::new());
        while !head.ends_with("\r\n\r\n") {
            assert!(stream.read_line(&mut head).unwrap() > 0);
        }
        let header = |name| {
            head.lines()
                .find_map(|line| line.strip_prefix(name))
                .unwrap_or_default()
        };
        stream
            .read_exact(&mut vec![0; header("content-length: ").parse().unwrap()])
            .unwrap();
        let body =
            json!({ "message": format!("\u{1b}[2J{}", header("authorization: ")) }).to_string();
        let response = format!(
            "HTTP/1.1 {status}\r\nlocation: /other\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        stream.get_mut().write_all(response.as_bytes()).unwrap();
        head
    });
    (url, thread)
}

#[test]
fn credentials_are_sent_and_never_printed() {
    let folder = contracts(&[("a/b", json!({}))]);
    let basic = [
        ("SCHEMA_REGISTRY_USER", "ada"),
        ("SCHEMA_REGISTRY_PASSWORD", "s3cret\n"),
        ("SCHEMA_REGISTRY_TOKEN", ""),
    ];
    for (variables, kind, secret) in [
        (&basic[..], "Basic", "YWRhOnMzY3JldA=="),
        (&[("SCHEMA_REGISTRY_TOKEN", "s3cret")], "Bearer", "s3cret"),
    ] {
        let (url, thread) = server("401 Unauthorized");
        let (code, text) = run(&folder, &["--url", &url, "--prefix", "shop."], variables);
        let head = thread.join().unwrap();
        assert!(
            head.starts_with("POST /subjects/shop.a%2Fb.v1 ")
                && head.contains(&format!("{kind} {secret}\r\n")),
            "{head}"
        );
        let start = format!(
            "error: publishing `shop.a/b.v1`: the registry has answered 401 ( [2J{kind} ***); set SCHEMA"
        );
        assert!(code == 1 && text.starts_with(&start), "{text}");
    }
    for arguments in [&[][..], &["--help"], &["--unknown"]] {
        let text = run(
            &folder,
            arguments,
            &[("SCHEMA_REGISTRY_URL", "http://ada:s3cret@127.0.0.1:1")],
        )
        .1;
        assert!(!text.is_empty() && !text.contains("s3cret"), "{text}");
    }
}

#[test]
fn another_server_is_not_mistaken_for_a_registry() {
    for status in ["200 OK", "302 Found", "404 Not Found"] {
        let (url, thread) = server(status);
        let (code, text) = run(
            contracts(&[("a", json!({}))]),
            &["--dry-run", "--url", &url],
            &[],
        );
        thread.join().unwrap();
        assert!(
            code == 1 && text.contains("the base of Confluent's API"),
            "{text}"
        );
    }
}

#[test]
fn wrong_input_is_named_before_any_request() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let valid = || contracts(&[("a", json!({}))]);
    let damaged = valid();
    fs::write(damaged.path().join("publishes/z.json"), "<<<<<<< HEAD").unwrap();
    let twice = contracts(&[("a", json!({})), ("a", json!({ "id": true }))]);
    for (folder, variable, part) in [
        (tempfile::tempdir().unwrap(), ("", ""), "name the folder"),
        (contracts(&[]), ("", ""), "no published event has a schema"),
        (damaged, ("", ""), "z.json; restore it"),
        (twice, ("", ""), "its own `--prefix`"),
        (valid(), ("SCHEMA_REGISTRY_USER", "ada"), "incomplete"),
        (
            valid(),
            ("SCHEMA_REGISTRY_URL", "localhost:8081"),
            "invalid URL",
        ),
    ] {
        let variables = [("SCHEMA_REGISTRY_URL", &*url), variable];
        let (code, text) = run(
            &folder,
            &[],
            &variables[..if variable.0.is_empty() { 1 } else { 2 }],
        );
        assert!(code == 1 && text.contains(part), "{text}");
    }
    listener.set_nonblocking(true).unwrap();
    assert!(listener.accept().is_err());
}
