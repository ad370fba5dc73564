//! `cargo xtask book`: copies code into the pages, builds the book and checks its listings and links.

mod arguments;
mod length;
mod links;
mod listings;
mod paths;
mod published;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::cli::{BookOptions, Policy};
use crate::install::MDBOOK;
use crate::process;
use crate::report::{Outcome, Report};
use crate::tidy::list_files;
use crate::workspace::Workspace;

const ASSISTANTS: &str = "book/src/assistants.md";

/// Runs the task; returns whether the book has no errors.
pub(crate) fn run(workspace: &Workspace, options: &BookOptions) -> Result<bool> {
    if options.write {
        // The step below reports its errors.
        copy_code(workspace, true)?;
    }
    let mut report = Report::new(false);
    step(workspace, Policy::default(), &mut report)?;
    Ok(report.finish())
}

/// Checks the pages, and builds the book.
pub(super) fn step(workspace: &Workspace, policy: Policy, report: &mut Report) -> Result<()> {
    report.step("code in the book's pages", || {
        let mut errors = copy_code(workspace, false)?;
        let chapters = chapters(workspace)?;
        for chapter in &chapters {
            for error in listings::check(&read(chapter)?) {
                errors.push(format!("{}:{error}", chapter.display()));
            }
        }
        Ok(outcome(&errors, &chapters))
    })?;
    report.step("length of the book's pages", || {
        length::check(&workspace.root.join("book/src"))
    })?;
    report.step("paths in the pages for contributors", || {
        paths::check(&workspace.root)
    })?;
    report.step("book", || {
        let mdbook = match MDBOOK.locate(workspace, policy) {
            Ok(mdbook) => mdbook,
            Err(error) => return Ok(Outcome::NotExercised(format!("{error:#}"))),
        };
        let book = workspace.root.join("book");
        let mut errors = build(&mdbook, &book)?;
        let pages = files(&book.join("book"), "html")?;
        errors.extend(links::check(&pages)?);
        let targets = links::targets(&book.join("book"), &pages)?;
        errors.extend(published::check(&workspace.root, &targets)?);
        write_llms_txt(&workspace.root)?;
        Ok(outcome(&errors, &pages))
    })?;
    Ok(())
}

/// Adds `llms.txt` to the built book: the page for coding assistants, and links to all pages.
fn write_llms_txt(root: &Path) -> Result<()> {
    let page = read(&root.join(ASSISTANTS))?;
    let summary = read(&root.join("book/src/SUMMARY.md"))?.replace(".md)", ".html)");
    let lines = (page.lines().filter(|line| !line.starts_with("<!--")))
        .chain(["", "## The book", ""])
        .chain(summary.lines().filter(|line| line.contains(".html)")));
    let text = Vec::from_iter(lines).join("\n") + "\n";
    fs::write(root.join("book/book/llms.txt"), text).context("cannot write llms.txt")
}

/// Copies the current code into all Markdown files, or reports those that are out of date.
fn copy_code(workspace: &Workspace, write: bool) -> Result<Vec<String>> {
    let files = list_files(&workspace.root)?;
    let pages = (files.iter().filter(|file| file.ends_with(".md")))
        .map(|file| workspace.root.join(file))
        .filter(|page| page.is_file() && !page.is_symlink());
    let mut errors = Vec::new();
    for page in pages {
        let text = read(&page)?;
        let copy = listings::copy(&workspace.root, &text);
        let error = match copy.and_then(|copy| arguments::copy(&workspace.root, &copy)) {
            Ok(copy) if copy == text => continue,
            Ok(copy) if write => {
                fs::write(&page, copy)?;
                continue;
            }
            Ok(_) => "its code is out of date; run `cargo xtask book --write`".to_owned(),
            Err(error) => format!("{error:#}"),
        };
        errors.push(format!("{}: {error}", page.display()));
    }
    Ok(errors)
}

/// Prints the errors of a step.
fn outcome(errors: &[String], files: &[PathBuf]) -> Outcome {
    for error in errors {
        println!("{error}");
    }
    match errors.len() {
        0 => Outcome::Passed(format!("{} files", files.len())),
        count => Outcome::Failed(format!("{count} errors")),
    }
}

fn chapters(workspace: &Workspace) -> Result<Vec<PathBuf>> {
    files(&workspace.root.join("book/src"), "md")
}

/// Runs mdBook. Its warnings count as errors.
fn build(mdbook: &Path, book: &Path) -> Result<Vec<String>> {
    let mut errors = Vec::new();
    let mut command = Command::new(mdbook);
    // An inherited log filter could hide the warnings.
    command
        .arg("build")
        .arg(book)
        .env_remove("RUST_LOG")
        .env_remove("MDBOOK_LOG");
    let status = process::run_merged(command, |line| {
        let level = line.split_whitespace().next().unwrap_or_default();
        if ["WARN", "ERROR"].contains(&level) {
            errors.push(format!("mdbook: {}", line.trim()));
        } else {
            println!("{line}");
        }
    })?;
    if !status.success() && errors.is_empty() {
        bail!("mdbook {}", process::describe(status));
    }
    Ok(errors)
}

/// All files in a folder and its subfolders with this extension.
fn files(folder: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    let entries =
        fs::read_dir(folder).with_context(|| format!("no folder {}", folder.display()))?;
    for entry in entries {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files(&path, extension)?);
        } else if path.extension().is_some_and(|other| other == extension) {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}

fn read(file: &Path) -> Result<String> {
    fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))
}
