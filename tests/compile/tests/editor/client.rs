//! A client of the Language Server Protocol, for a project with one file of ASCII text.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

/// The server has cancelled a request because its own state has changed.
const CONTENT_MODIFIED: i64 = -32801;

pub(super) struct Editor {
    server: Child,
    output: BufReader<ChildStdout>,
    uri: String,
    text: String,
    /// The last id of a request, or version of the text.
    counter: u64,
}

impl Editor {
    /// Returns when rust-analyzer has built the macros and loaded the project.
    pub(super) fn open(text: &str) -> Self {
        let folder = create_project(text);
        let mut server = Command::new("rust-analyzer")
            .current_dir(&folder)
            .env("CARGO_TARGET_DIR", folder.join("target"))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("rust-analyzer runs");
        let mut editor = Self {
            output: BufReader::new(server.stdout.take().expect("a pipe")),
            server,
            uri: uri(&folder.join("src/lib.rs")),
            text: text.to_owned(),
            counter: 0,
        };
        let settings = json!({
            "rootUri": uri(&folder),
            "capabilities": {
                "workspace": { "workspaceEdit": { "documentChanges": true } },
                "experimental": { "serverStatusNotification": true },
            },
            "initializationOptions": { "checkOnSave": false, "cachePriming": { "enable": false } },
        });
        editor.request("initialize", &settings);
        editor.send(json!({ "method": "initialized", "params": {} }));
        let status = editor.receive(|message| message["params"]["quiescent"] == true);
        assert_ne!(status["params"]["health"], "error", "{status}");
        let document =
            json!({ "uri": editor.uri, "languageId": "rust", "version": 0, "text": text });
        editor.send(
            json!({ "method": "textDocument/didOpen", "params": { "textDocument": document } }),
        );
        editor
    }

    pub(super) fn set_text(&mut self, text: &str) {
        text.clone_into(&mut self.text);
        self.counter += 1;
        let change = json!({
            "textDocument": { "uri": self.uri, "version": self.counter },
            "contentChanges": [{ "text": text }],
        });
        self.send(json!({ "method": "textDocument/didChange", "params": change }));
    }

    /// The names that are offered at a byte of the text.
    pub(super) fn complete(&mut self, offset: usize) -> Vec<String> {
        let result = self.request("textDocument/completion", &self.place(offset));
        let items = result["items"].as_array().into_iter().flatten();
        items.map(|item| string(&item["filterText"])).collect()
    }

    /// The ranges of the text that a rename would replace, with their new texts.
    pub(super) fn rename(&mut self, offset: usize, name: &str) -> Vec<(Range<usize>, String)> {
        let mut parameters = self.place(offset);
        parameters["newName"] = name.into();
        let result = self.request("textDocument/rename", &parameters);
        let mut files = result["documentChanges"].as_array().into_iter().flatten();
        let file = files.find(|file| file["textDocument"]["uri"] == self.uri);
        let edits = file.and_then(|file| file["edits"].as_array());
        let edit = |edit: &Value| {
            let [start, end] = ["start", "end"].map(|end| self.offset(&edit["range"][end]));
            (start..end, string(&edit["newText"]))
        };
        edits.into_iter().flatten().map(edit).collect()
    }

    pub(super) fn close(mut self) {
        self.request("shutdown", &Value::Null);
        self.send(json!({ "method": "exit" }));
    }

    fn place(&self, offset: usize) -> Value {
        let lines = Vec::from_iter(self.text[..offset].split('\n'));
        let position =
            json!({ "line": lines.len() - 1, "character": lines[lines.len() - 1].len() });
        json!({ "textDocument": { "uri": self.uri }, "position": position })
    }

    fn offset(&self, position: &Value) -> usize {
        let [line, character] =
            ["line", "character"].map(|key| position[key].as_u64().expect("a number") as usize);
        let before = self.text.split_inclusive('\n').take(line);
        before.map(str::len).sum::<usize>() + character
    }

    /// The result, which is `null` after an error.
    fn request(&mut self, method: &str, parameters: &Value) -> Value {
        loop {
            self.counter += 1;
            let id = self.counter;
            self.send(json!({ "id": id, "method": method, "params": parameters }));
            let answer = self.receive(|message| message["id"] == id && message["method"].is_null());
            if answer["error"]["code"] != CONTENT_MODIFIED {
                if let Some(error) = answer.get("error") {
                    eprintln!("{method} with {parameters}: {error}");
                }
                return answer["result"].clone();
            }
        }
    }

    fn send(&mut self, mut message: Value) {
        message["jsonrpc"] = "2.0".into();
        let (body, input) = (message.to_string(), self.server.stdin.as_mut());
        let frame = format!("Content-Length: {}\r\n\r\n{body}", body.len());
        let written = input.expect("a pipe").write_all(frame.as_bytes());
        written.expect("rust-analyzer reads");
    }

    /// Skips all messages before the wanted one.
    fn receive(&mut self, is_wanted: impl Fn(&Value) -> bool) -> Value {
        loop {
            let lines = self.output.by_ref().lines().map_while(Result::ok);
            let headers = lines.take_while(|line| !line.is_empty());
            let length = Vec::from_iter(headers)
                .iter()
                .find_map(|line| line.strip_prefix("Content-Length: ")?.parse().ok());
            let mut body = vec![0; length.expect("rust-analyzer is installed, and has not ended")];
            self.output.read_exact(&mut body).expect("a message");
            let message = serde_json::from_slice(&body).expect("JSON");
            if is_wanted(&message) {
                return message;
            }
        }
    }
}

impl Drop for Editor {
    /// The server ends with its input, and then stops the processes that it has started.
    fn drop(&mut self) {
        drop(self.server.stdin.take());
        let _ended = std::io::copy(&mut self.output, &mut std::io::sink());
        let _ended = self.server.wait();
    }
}

/// The project has no database, so that rust-analyzer builds little more than the macros.
fn create_project(text: &str) -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("rust_analyzer");
    let runtime = root.join("outbox-runtime").canonicalize().expect("a path");
    let manifest = format!(
        "package = {{ name = 'program', edition = '2024' }}
dependencies.outbox-runtime = {{ path = {runtime:?} }}
profile.dev.debug = false
[workspace]"
    );
    fs::create_dir_all(folder.join("src")).expect("a folder");
    fs::write(folder.join("Cargo.toml"), manifest).expect("the manifest");
    fs::write(folder.join("src/lib.rs"), text).expect("the program");
    fs::copy(root.join("Cargo.lock"), folder.join("Cargo.lock")).expect("the versions");
    folder
}

fn uri(path: &Path) -> String {
    format!("file://{}", path.display()).replace(' ', "%20")
}

fn string(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}
