//! Checks of `cargo xtask test --full` that use the crates as users do: outside of the workspace, and with the newest
//! dependencies.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::report::{Outcome, Report};
use crate::steps::new::{FOR_ASSISTANTS, SHOP, SOURCE, Template};
use crate::tidy::list_files;
use crate::workspace::Workspace;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const PACKAGES: [&str; 7] = [
    "outbox-macros",
    "outbox-runtime",
    "outbox-console",
    "outbox-cli",
    "outbox-personal-data",
    "outbox-contracts",
    "outbox-registry",
];

struct User<'a> {
    workspace: &'a Workspace,
    home: tempfile::TempDir,
}

pub(super) fn steps(workspace: &Workspace, report: &mut Report) -> Result<()> {
    let home = tempfile::tempdir()?;
    let user = User { workspace, home };
    if !report.step("a copy of the repository", || user.copy_repository())? {
        return Ok(());
    }
    user.forget_own_builds()?;
    report.step("cargo install, without brokers", || user.install("sqlite"))?;
    report.step("cargo install, with brokers", || {
        user.install("sqlite,postgres,nats,kafka,rabbitmq,redis")
    })?;
    report.step("the quick start's program, from git", || {
        user.run_quick_start(&format!("git = {:?}", user.url()), "")
    })?;
    report.step("a copy of the shop", || user.check(&SHOP, "shop"))?;
    report.step("the service of the page for assistants", || {
        user.check(&FOR_ASSISTANTS, "service")
    })?;
    report.step(
        "the packages, and the quick start's program with them",
        || user.package(),
    )?;
    Ok(())
}

impl User<'_> {
    fn folder(&self, name: &str) -> PathBuf {
        self.home.path().join(name)
    }

    fn url(&self) -> String {
        format!("file://{}", self.folder("repository").display())
    }

    fn target(&self) -> PathBuf {
        self.workspace.target.join("users")
    }

    /// All commands share one target folder.
    fn cargo(&self, folder: &Path) -> Command {
        let mut cargo = self.workspace.cargo();
        cargo
            .current_dir(folder)
            .env("CARGO_TARGET_DIR", self.target());
        cargo
            .env("CARGO_INCREMENTAL", "0")
            .env("CARGO_PROFILE_DEV_DEBUG", "false")
            .env("CFLAGS", "-O0");
        cargo
    }

    /// `cargo install --git` reuses cached builds of our packages, even of another commit.
    fn forget_own_builds(&self) -> Result<()> {
        let builds = fs::read_dir(self.target().join("debug/build"));
        for build in builds.into_iter().flatten().flatten() {
            if build.file_name().to_string_lossy().starts_with("outbox-") {
                fs::remove_dir_all(build.path())?;
            }
        }
        Ok(())
    }

    /// Commits the files of the checkout, including changed ones, to a new repository.
    fn copy_repository(&self) -> Result<Outcome> {
        let copy = self.folder("repository");
        for file in list_files(&self.workspace.root)? {
            let (from, to) = (self.workspace.root.join(&file), copy.join(&file));
            if from.exists() {
                fs::create_dir_all(to.parent().unwrap_or(&copy))?;
                fs::copy(from, to)?;
            }
        }
        let commit = "-c user.name=test -c user.email=test@localhost -c commit.gpgsign=false commit --message=copy";
        for arguments in ["init", "add .", commit] {
            process::capture(
                Command::new("git")
                    .args(arguments.split(' '))
                    .current_dir(&copy),
            )?;
        }
        Ok(Outcome::Passed(String::new()))
    }

    fn install(&self, features: &str) -> Result<Outcome> {
        let mut cargo = self.cargo(self.home.path());
        cargo.args([
            "install",
            "--debug",
            "--force",
            "--git",
            &self.url(),
            "outbox-cli",
        ]);
        succeed(
            cargo
                .args(["--features", features, "--root"])
                .arg(self.home.path()),
        )?;
        let mut outbox = Command::new(self.folder("bin/outbox"));
        outbox.args(["migrate", "--database", "sqlite:installed.db?mode=rwc"]);
        succeed(outbox.current_dir(self.home.path()))
    }

    /// Builds the quick start's program with its dependencies, and runs it until it has handled its event.
    fn run_quick_start(&self, source: &str, manifest_end: &str) -> Result<Outcome> {
        let page = fs::read_to_string(self.workspace.root.join("book/src/quick-start.md"))?;
        let block = |language| {
            let (_, rest) = page.split_once(&format!("```{language}\n"))?;
            rest.split("```").next()
        };
        let (code, dependencies) = block("rust")
            .zip(block("toml"))
            .context("the quick start lacks a listing")?;
        ensure!(
            dependencies.contains(SOURCE),
            "the quick start lacks {SOURCE}"
        );
        let dependencies = dependencies.replace(SOURCE, source);
        let project = tempfile::tempdir()?;
        let project = project.path();
        let package =
            "[package]\nname = \"readme\"\nedition = \"2024\"\n[lints.rust]\nwarnings = \"deny\"\n";
        fs::write(
            project.join("Cargo.toml"),
            [package, &dependencies, manifest_end].concat(),
        )?;
        fs::create_dir(project.join("src"))?;
        fs::write(project.join("src/main.rs"), code)?;
        succeed(self.cargo(project).arg("build"))?;
        // The program runs until it is stopped, so the script stops it after the line.
        let script = r#"timeout 120 "$0" > output & until grep -q 'order-1 is confirmed' output; do
            kill -0 $! || exit 1; sleep 0.1; done; kill $!; wait"#;
        let mut shell = Command::new("sh");
        shell
            .args(["-c", script])
            .arg(self.target().join("debug/readme"));
        succeed(shell.current_dir(project))
    }

    /// Creates a project as `cargo xtask new` does, and checks it with its tests. The workspace builds and runs them.
    fn check(&self, template: &Template, name: &str) -> Result<Outcome> {
        let project = self.folder(name);
        template.copy(&self.folder("repository"), &project)?;
        succeed(self.cargo(&project).args(["check", "--all-targets"]))
    }

    /// Cargo's own verification would build the runtime again for each package, so this checks them together.
    fn package(&self) -> Result<Outcome> {
        let mut cargo = self.cargo(&self.folder("repository"));
        cargo.args(["package", "--no-verify"]);
        succeed(cargo.args(PACKAGES.iter().flat_map(|name| ["--package", name])))?;
        let folder = self.folder("packages");
        fs::create_dir(&folder)?;
        let unpacked = |name| folder.join(format!("{name}-{VERSION}"));
        let mut patch = String::from("[patch.crates-io]\n");
        for name in PACKAGES {
            let file = format!("package/{name}-{VERSION}.crate");
            let mut tar = Command::new("tar");
            tar.arg("-xf").arg(self.target().join(file));
            succeed(tar.current_dir(&folder))?;
            let readme = unpacked(name).join("README.md");
            ensure!(readme.is_file(), "{name} has no README");
            patch += &format!("{name} = {{ path = {:?} }}\n", unpacked(name));
        }
        let runtime = unpacked("outbox-runtime");
        ensure!(
            runtime.join("ASSISTANTS.md").is_file(),
            "outbox-runtime has no ASSISTANTS.md"
        );
        let workspace = "[workspace]\nresolver = \"3\"\nmembers = [\"outbox-*\"]\n";
        fs::write(folder.join("Cargo.toml"), [workspace, &patch].concat())?;
        let check = ["check", "--workspace", "--features=outbox-cli/sqlite"];
        succeed(self.cargo(&folder).args(check))?;
        let macros = unpacked("outbox-macros");
        let patch = format!("[patch.crates-io]\noutbox-macros = {{ path = {macros:?} }}\n");
        self.run_quick_start(&format!("path = {runtime:?}"), &patch)
    }
}

fn succeed(command: &mut Command) -> Result<Outcome> {
    let status = process::run(command)?;
    let program = command.get_program().display();
    ensure!(status.success(), "{program} {}", process::describe(status));
    Ok(Outcome::Passed(String::new()))
}
