//! `--console`. The tests of `outbox-console` repair its incident in a browser.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Command, Stdio};

#[test]
fn one_command_serves_the_incident_and_leaves_no_files() {
    let folder = tempfile::tempdir().unwrap();
    let mut program = Command::new(env!("CARGO_BIN_EXE_order-fulfilment"))
        .arg("--console")
        .env("TMPDIR", folder.path())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut url = String::new();
    let mut output = BufReader::new(program.stdout.take().unwrap());
    output.read_line(&mut url).unwrap();
    let (host, token) = url.trim()["http://".len()..].split_once('/').unwrap();
    let (mut server, mut page) = (TcpStream::connect(host).unwrap(), String::new());
    write!(
        server,
        "GET /{token}failures HTTP/1.0\r\nHost: {host}\r\n\r\n"
    )
    .unwrap();
    server.read_to_string(&mut page).unwrap();
    let interrupt = ["-c", "kill -INT $0", &program.id().to_string()];
    Command::new("sh").args(interrupt).status().unwrap();
    assert!(program.wait().unwrap().success());
    assert!(page.contains("locked for stocktaking") && page.contains("frozen by the fraud check"));
    assert_eq!(folder.path().read_dir().unwrap().count(), 0);
}
