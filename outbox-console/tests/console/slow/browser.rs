//! Headless Chromium, through the few commands of WebDriver that the tests need. `order-fulfilment` uses it too.

use std::path::Path;
use std::{env, fs};

use outbox_servers::{Process, command};
use outbox_test_support::eventually;
use serde_json::{Value, json};
use tempfile::TempDir;

/// The variable with a folder for screenshots.
const SCREENSHOTS: &str = "OUTBOX_TEST_SCREENSHOTS";
pub const TAB: &str = "\u{e004}";
pub const ENTER: &str = "\u{e007}";

pub struct Browser {
    client: reqwest::Client,
    session: String,
    _driver: Process,
    _folder: TempDir,
}

impl Browser {
    pub async fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let find = |name| command::find(name).unwrap_or_else(|| panic!("{name} is not installed"));
        let mut driver = command::tied_to_parent(&find("chromedriver"), "KILL");
        driver.arg("--port=0").env("TMPDIR", folder.path());
        let driver = Process::spawn(driver, folder.path().join("log")).unwrap();
        let port = || {
            let log = driver.log_end(20);
            let (_, rest) = log.split_once("successfully on port ")?;
            Some(rest.split_once('.')?.0.to_owned())
        };
        eventually!(port().is_some());
        let mut args = vec![
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--disable-background-networking",
            "--disable-component-update",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            // Chromium ends when its driver closes the pipe.
            "--remote-debugging-pipe",
        ];
        if rustix::process::geteuid().is_root() {
            args.push("--no-sandbox");
        }
        let options = json!({"capabilities": {"alwaysMatch": {
            "goog:chromeOptions": {"binary": find("chromium"), "args": args},
            "goog:loggingPrefs": {"browser": "WARNING"},
        }}});
        let mut browser = Self {
            client: reqwest::Client::builder().no_proxy().build().unwrap(),
            session: format!("http://127.0.0.1:{}/session", port().unwrap()),
            _driver: driver,
            _folder: folder,
        };
        let session = browser.call("", options).await;
        browser.session += &format!("/{}", session["sessionId"].as_str().unwrap());
        browser.emulate(1200, "light").await;
        browser
    }

    async fn try_call(&self, path: &str, body: Value) -> Result<Value, String> {
        let request = self.client.post(format!("{}{path}", self.session));
        let response = request.body(body.to_string()).send().await.unwrap();
        let status = response.status();
        let text = response.text().await.unwrap();
        match status.is_success() {
            true => Ok(serde_json::from_str::<Value>(&text).unwrap()["value"].take()),
            false => Err(text),
        }
    }

    async fn call(&self, path: &str, body: Value) -> Value {
        self.try_call(path, body).await.unwrap()
    }

    async fn devtools(&self, command: &str, params: Value) -> Value {
        let body = json!({"cmd": command, "params": params});
        self.call("/goog/cdp/execute", body).await
    }

    pub async fn emulate(&self, width: u32, scheme: &str) {
        let size = json!({"width": width, "height": 500, "deviceScaleFactor": 1, "mobile": false});
        self.devtools("Emulation.setDeviceMetricsOverride", size)
            .await;
        self.devtools("Emulation.setScrollbarsHidden", json!({"hidden": true}))
            .await;
        let media = json!({"features": [{"name": "prefers-color-scheme", "value": scheme}]});
        self.devtools("Emulation.setEmulatedMedia", media).await;
    }

    pub async fn open(&self, url: &str) {
        self.call("/url", json!({"url": url})).await;
    }

    /// Loads the page again, and sends its form again.
    #[allow(dead_code, reason = "`order-fulfilment` does not use it")]
    pub async fn reload(&self) {
        self.call("/refresh", json!({})).await;
    }

    /// Evaluates an expression. The result is null while the page is replaced.
    pub async fn eval(&self, expression: &str) -> Value {
        let body = json!({"script": format!("return {expression}"), "args": []});
        self.try_call("/execute/sync", body)
            .await
            .unwrap_or_default()
    }

    pub async fn text(&self) -> String {
        let text = self
            .eval("document.readyState == 'complete' && document.body.innerText")
            .await;
        text.as_str().unwrap_or_default().to_owned()
    }

    pub async fn wait_for(&self, text: &str) {
        eventually!(
            self.text().await.contains(text),
            "no {text:?} in {}",
            self.text().await
        );
    }

    pub async fn press(&self, keys: &str) {
        let press = |key| ["keyDown", "keyUp"].map(|kind| json!({"type": kind, "value": key}));
        let actions = Vec::from_iter(keys.chars().flat_map(press));
        let keyboard = json!({"actions": [{"type": "key", "id": "keyboard", "actions": actions}]});
        self.call("/actions", keyboard).await;
    }

    /// Presses Tab until the element with this text or name has the focus.
    pub async fn tab_to(&self, label: &str) {
        for _ in 0..60 {
            let focused = "document.activeElement.name || document.activeElement.innerText";
            if self.eval(focused).await == label {
                return;
            }
            self.press(TAB).await;
        }
        panic!("Tab does not reach {label:?} in {}", self.text().await);
    }

    /// The warnings since the last call, such as violations of the content security policy.
    pub async fn warnings(&self) -> Value {
        self.call("/se/log", json!({"type": "browser"})).await
    }

    /// Saves the whole page, if [`SCREENSHOTS`] is set.
    pub async fn screenshot(&self, name: &str) {
        use base64::prelude::*;
        let Some(folder) = env::var_os(SCREENSHOTS) else {
            return;
        };
        let params = json!({"captureBeyondViewport": true});
        let image = self.devtools("Page.captureScreenshot", params).await;
        let image = BASE64_STANDARD.decode(image["data"].as_str().unwrap());
        fs::write(
            Path::new(&folder).join(format!("{name}.png")),
            image.unwrap(),
        )
        .unwrap();
    }
}
