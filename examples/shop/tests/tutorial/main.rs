//! Types the commands of the book's tutorial, and compares their output with its pages.

mod pages;
mod terminal;

use std::path::Path;

use outbox_test_support::eventually;

use crate::terminal::Terminal;

/// The folder with `shop`, `shipping` and, after a build of the workspace, `outbox`.
fn programs() -> &'static Path {
    Path::new(env!("CARGO_BIN_EXE_shop")).parent().unwrap()
}

#[tokio::test]
#[ignore = "needs PostgreSQL and NATS"]
async fn the_finished_program_has_the_output_of_each_page_up_to_nats() {
    let mut terminal = Terminal::new(programs());
    for page in pages::all() {
        // The first step has a program of its own, and the tests run without this one.
        if !["aggregate", "tests"].contains(&page.name.as_str()) {
            terminal.follow(&page).await;
        }
    }

    terminal.start("RUST_LOG=outbox_runtime=debug BROKER_URL=nats://localhost:4222 shop");
    let post = |key: &str, cents: u32| {
        let body = format!(r#"{{"email":"a@example.com","cents":{cents}}}"#);
        terminal.run(&format!("curl -s -w ' %{{http_code}}' localhost:3000/orders -H 'Idempotency-Key: {key}' -H 'X-Request-Id: r1' --json '{body}'")).1
    };
    eventually!(post("k1", 1).ends_with(" 200"));
    assert_eq!(post("k1", 1), post("k1", 1));
    assert!(post("k1", 2).ends_with(" 422"));
    let events = r#"psql $DATABASE_URL -Atc "SELECT count(*) FROM messaging.outbox_message WHERE causation_id = 'r1'""#;
    assert_eq!(terminal.run(events).1, "1");
    eventually!(terminal.run("grep -q DEBUG log1").0);
    terminal.stop().await;
    let (is_ok, text) = terminal.run("env -u BROKER_URL timeout 60 shop");
    assert!(!is_ok && text.contains("set BROKER_URL"), "{text}");
    let leased = "psql $DATABASE_URL -Atc 'SELECT count(owner) FROM messaging.outbox_shard'";
    assert_eq!(terminal.run(leased).1, "0");
    let public = r#"psql $DATABASE_URL -Atc "SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1""#;
    assert_eq!(terminal.run(public).1, "_sqlx_migrations\ninvoices\norders");

    let (is_ok, text) =
        terminal.run("psql $DATABASE_URL -c 'ALTER TABLE orders DROP status' && shop");
    assert!(
        !is_ok && text.contains("has no column(s) `status`"),
        "{text}"
    );
}

#[test]
fn the_tutorial_has_at_most_6000_words() {
    let pages = pages::all();
    let words: usize = pages
        .iter()
        .map(|page| page.text.split_whitespace().count())
        .sum();
    assert!((1..=6_000).contains(&words), "{words}");
}

mod slow {
    use super::*;

    /// The project is outside of the workspace, and has only the files that the pages show.
    #[tokio::test]
    #[ignore = "needs PostgreSQL and NATS"]
    async fn each_step_compiles_and_runs_up_to_nats() {
        let target = Path::new(env!("CARGO_TARGET_TMPDIR")).join("tutorial");
        let mut terminal = Terminal::new(&target.join("debug"));
        // A reader may write the service description.
        terminal.run("export CI=false");
        // Cargo's defaults make each build of the runtime much slower.
        terminal.run("export CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_DEBUG=false");
        terminal.run(&format!("export CARGO_TARGET_DIR={target:?}"));
        for page in pages::all() {
            page.write_files(terminal.folder());
            if page.name != "index" {
                let (is_ok, text) = terminal.run("cargo build --quiet");
                assert!(is_ok && text.is_empty(), "{}: {text}", page.name);
            }
            terminal.follow(&page).await;
        }
    }
}
