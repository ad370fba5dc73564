//! The Dockerfile and the Kubernetes example agree with the packages and the command. No test builds the image.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::{between, path, read};
use crate::command::{command, outbox};

const DOCKERFILE: &str = "deploy/Dockerfile";
const DEPLOYMENT: &str = "deploy/kubernetes/relay.yaml";

#[test]
fn the_dockerfile_installs_a_program_and_features_that_exist() {
    let file = read(DOCKERFILE);
    let install = between(&file, "RUN cargo install --locked ", "\n")[0];
    let folder = path(between(install, "--path ", " ")[0]);
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--no-deps", "--offline", "--format-version=1"]);
    let output = cargo.current_dir(&folder).output().unwrap();
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let manifest = folder.join("Cargo.toml").canonicalize().unwrap();
    let is_installed = |it: &&Value| Path::new(it["manifest_path"].as_str().unwrap()) == manifest;
    let packages = metadata["packages"].as_array().unwrap();
    let package = packages.iter().find(is_installed).unwrap();

    for feature in between(&file, "ARG FEATURES=", "\n")[0].split(',') {
        assert!(package["features"][feature].is_array(), "{feature}");
    }
    let defaults = package["features"]["default"].as_array().unwrap();
    assert!(defaults.contains(&"monitoring".into()) && !install.contains("no-default"));

    let targets = package["targets"].as_array().unwrap();
    let program = targets.iter().find(|it| it["kind"][0] == "bin").unwrap();
    let program = program["name"].as_str().unwrap();
    let root = between(install, "--root ", " ")[0];
    let copy = format!("COPY --from=build {root}/bin/{program} /usr/local/bin/{program}\n");
    assert!(file.contains(&copy), "{copy}");
    assert!(file.contains(&format!("ENTRYPOINT [\"{program}\"]")));

    let numbers =
        |version: &str| Vec::from_iter(version.split('.').map(|it| it.parse::<u32>().unwrap()));
    let compiler = between(&file, "FROM rust:", "-")[0];
    assert!(numbers(compiler) >= numbers(package["rust_version"].as_str().unwrap()));

    let workspace = path("").canonicalize().unwrap();
    for ignored in read(".dockerignore")
        .lines()
        .filter(|it| !it.starts_with('#'))
    {
        for target in packages
            .iter()
            .flat_map(|it| it["targets"].as_array().unwrap())
        {
            let source = Path::new(target["src_path"].as_str().unwrap());
            assert!(!source.starts_with(workspace.join(ignored)), "{ignored}");
        }
    }
}

#[tokio::test]
async fn the_command_accepts_the_variables_of_the_container() {
    let (file, deployment) = (read(DOCKERFILE), read(DEPLOYMENT));
    let image = file.rsplit("\nFROM ").next().unwrap();
    assert_ne!(between(image, "\nUSER ", ":")[0].parse::<u32>().unwrap(), 0);
    let of_image = between(image, "\nENV ", "\n").into_iter();
    let of_pod = between(&deployment, "- { name: ", " }").into_iter();
    let mut variables = Vec::from_iter(of_image.map(|it| it.split_once('=').unwrap()));
    variables.extend(of_pod.filter_map(|it| it.split_once(", value: ")));
    assert_eq!(variables.len(), 3);

    let arguments = between(image, "CMD [\"", "\"]")[0];
    let help = command("", arguments).arg("--help").output().await.unwrap();
    let help = String::from_utf8(help.stdout).unwrap();
    let secrets = ["OUTBOX_DATABASE", "OUTBOX_BROKER"];
    for name in variables.iter().map(|it| it.0).chain(secrets) {
        let is_known = ["=", "]"].map(|end| help.contains(&format!("{name}{end}")));
        assert!(is_known.contains(&true), "{name}");
    }
    // It fails after it has parsed the values, and before it opens the port.
    let mut relay = command("", arguments);
    let output = relay.envs(variables).output().await.unwrap();
    let error = String::from_utf8(output.stderr).unwrap();
    assert!(error.contains("the relay needs a broker"), "{error}");

    let port = between(image, "OUTBOX_RELAY_LISTEN=0.0.0.0:", "\n")[0];
    assert_eq!(between(image, "EXPOSE ", "\n"), [port]);
    assert_eq!(between(&deployment, "containerPort: ", " "), [port]);
}

#[tokio::test]
async fn each_pod_is_restricted_and_the_command_accepts_its_arguments() {
    let [relay, console, purge, reconcile] = ["relay", "console", "purge", "reconcile"]
        .map(|name| read(&format!("deploy/kubernetes/{name}.yaml")));
    for file in [&relay, &console, &purge, &reconcile] {
        for line in [
            "runAsNonRoot: true",
            "allowPrivilegeEscalation: false",
            "capabilities: { drop: [ALL] }",
            "seccompProfile: { type: RuntimeDefault }",
        ] {
            assert_eq!(
                file.matches(line).count(),
                file.matches(" image: ").count(),
                "{line}"
            );
        }
    }
    let arguments = |file| between(file, "args: [", "]")[0].replace(['"', ','], "");
    let fixture = outbox_tests::sqlite().await;
    outbox(&fixture.url, &arguments(&purge))
        .await
        .check(0, &["Done"]);
    // It fails after it has parsed the values, and before it opens the port.
    outbox(&fixture.url, &arguments(&console))
        .await
        .check(2, &["OUTBOX_CONSOLE_SECRET"]);
}
