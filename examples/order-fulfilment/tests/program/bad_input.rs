//! After an error, the program prints one clear sentence and exits with code 2.

use std::io::Write;
use std::process::{Command, Stdio};

use crate::support::{SqliteFile, program};

const HEADER: &str = "order_id,customer_id,sku,quantity,unit_price_cents\n";

fn assert_fails(command: &mut Command, sentence: &str) -> String {
    let output = command.output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(2), "{stderr}");
    assert!(
        stderr.contains(sentence),
        "{sentence:?} is missing in {stderr:?}"
    );
    assert!(output.stdout.is_empty(), "both a result and an error");
    assert!(!stderr.contains("panicked"), "{stderr}");
    stderr
}

#[test]
fn invalid_files_are_errors() {
    let database = SqliteFile::new();
    let folder = tempfile::tempdir().unwrap();
    let kinds: [(&[u8], &str); 9] = [
        (b"", "is empty"),
        (b"\xef\xbb\xbf\r\n", "is empty"),
        (HEADER.as_bytes(), "a header but no orders"),
        (
            b"order_id,sku\n1,2\n",
            "missing columns: customer_id, quantity, unit_price_cents",
        ),
        (b"o1,c1,s1,2,100\no2,c1,s1,2,100\n", "header"),
        (
            b"order_id;customer_id;sku;quantity;unit_price_cents\n",
            "not separated by commas",
        ),
        (b"<html><body>orders</body></html>", "HTML"),
        (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "binary"),
        (b"PK\x03\x04rest", "zip archive or a spreadsheet"),
    ];
    for (bytes, sentence) in kinds {
        let file = folder.path().join("orders.csv");
        std::fs::write(&file, bytes).unwrap();
        let stderr = assert_fails(
            program(&database.url()).arg("--orders").arg(&file),
            sentence,
        );
        assert!(stderr.contains("orders.csv"), "{stderr}");
    }
}

#[test]
fn a_missing_file_a_folder_and_an_empty_standard_input_are_errors() {
    let database = SqliteFile::new();
    let url = database.url();
    assert_fails(
        program(&url).args(["--orders", "no/such/orders.csv"]),
        "no/such/orders.csv",
    );
    assert_fails(program(&url).args(["--orders", "."]), "can't be read");
    assert_fails(
        program(&url).args(["--orders", "-"]).stdin(Stdio::null()),
        "standard input is empty",
    );
}

#[test]
fn standard_input_is_read() {
    let database = SqliteFile::new();
    let mut child = program(&database.url())
        .args(["--orders", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut input = child.stdin.take().unwrap();
    input
        .write_all(format!("{HEADER}o1,c1,s1,2,100").as_bytes())
        .unwrap();
    drop(input);
    let report = crate::support::report(&child.wait_with_output().unwrap());
    assert_eq!(
        report.pointer("/totals/orders_confirmed"),
        Some(&1.into()),
        "{report:#}"
    );
}

#[test]
fn invalid_and_unreachable_databases_are_errors() {
    assert_fails(
        &mut program("oracle://root@localhost/shop"),
        "unsupported database URL with the scheme \"oracle\"",
    );
    assert_fails(&mut program("no/such/folder/shop.db"), "can't be opened");
    assert_fails(&mut program(""), "the database is empty");
    assert_fails(&mut program(":memory:"), "in-memory databases");
    assert_fails(
        &mut program("postgres://shop@localhost:notaport/shop"),
        "invalid PostgreSQL URL",
    );
    let stderr = assert_fails(
        &mut program("postgres://shop:topsecret@127.0.0.1:1/shop"),
        "can't connect to the PostgreSQL database shop at 127.0.0.1:1",
    );
    assert!(!stderr.contains("topsecret"), "{stderr}");
}

#[test]
fn a_file_that_is_not_a_database_is_an_error() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("letter.txt");
    std::fs::write(&file, "Dear Sir or Madam, ".repeat(100)).unwrap();
    assert_fails(&mut program(file.to_str().unwrap()), "can't be opened");
}

#[test]
fn options_out_of_range_are_errors() {
    let database = SqliteFile::new();
    for share in ["1.5", "-0.1", "NaN", "many"] {
        assert_fails(
            program(&database.url()).args(["--duplicates", share]),
            "from 0 to 1",
        );
    }
    assert_fails(
        program(&database.url()).args(["--relay-restarts", "101"]),
        "0..=100",
    );
}
