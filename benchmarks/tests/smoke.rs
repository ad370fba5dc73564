//! Runs each section for an instant. The sections check their results; how fast they are does not
//! matter here.

#![allow(missing_docs, clippy::unwrap_used)]

mod slow {
    use std::process::Command;

    #[test]
    #[ignore = "needs all servers"]
    fn every_section_works() {
        let mut bench = Command::new(env!("CARGO_BIN_EXE_outbox-bench"));
        let output = bench.arg("--tiny").output().unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{printed}\n{errors}");
        for what in [
            "commit, one event",
            "begin_once",
            "change one of ten children",
            "stored aggregates with ten children",
            "relay, drain",
            "log tailing",
            "handle in batches",
            "load, save and raise, grouped",
            "slices beside a consumer",
            "an import into a table",
            "write-ahead log for an event",
            "send a backlog of mails",
            "worst delay of a job beside",
            "with a `total`, three workers",
            "a handler with own SQL and an event, grouped",
            "a handler with a changed child",
            "ten late consumers",
            "mean delay from a plain",
            "statements of an idle instance",
            "a saga step",
            "to the committed effect",
            "with only the database",
            "5 reader(s)",
            "ten times the inbox rows",
            "instances on nats",
            "SQLite, handle",
            "MySQL, handle",
            "PostgreSQL, start a queued job",
            "MySQL, a saga with its timeout",
            "SQLite, a pass beside kept keys",
        ] {
            assert!(printed.contains(what), "no row for {what:?}:\n{printed}");
        }
    }

    #[test]
    fn a_failed_section_stops_no_other_one_and_keeps_the_page() {
        let folder = tempfile::tempdir().unwrap();
        let page = folder.path().join("performance.md");
        let text = include_str!("../../book/src/performance.md");
        std::fs::write(&page, text).unwrap();
        // The folder has no socket of a server.
        let url = format!("postgres:///postgres?host={}", folder.path().display());
        let mut bench = Command::new(env!("CARGO_BIN_EXE_outbox-bench"));
        bench.args(["--tiny", "--only", "commit", "--only", "sqlite"]);
        bench.args(["--postgres", &url, "--page"]).arg(&page);
        let output = bench.output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success());
        assert!(errors.contains("compared or written: commit\n"), "{errors}");
        assert!(String::from_utf8_lossy(&output.stdout).contains("SQLite, handle"));
        assert_eq!(std::fs::read_to_string(&page).unwrap(), text);
    }
}
