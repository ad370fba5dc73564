use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::*;

fn clean(text: &str) -> String {
    cause(text, &[], &[])
}

fn without(payload: &Value, text: &str) -> String {
    cause(text, &[], &[&payload.to_string()])
}

#[test]
fn credentials_and_control_characters_are_removed() {
    assert_eq!(
        clean("can't reach\n amqp://me:s3cret@broker:5672/x?y=a@b \u{1b}[31m"),
        "can't reach amqp://me:***@broker:5672/x?y=a@b [31m"
    );
    assert_eq!(clean("a\nb\u{0}c \u{7f}"), "a bc ");
}

#[test]
fn long_texts_are_truncated_between_characters() {
    let text = brief(&"é".repeat(1000), &[], &[]);
    assert_eq!(text.chars().count(), MAX_CHARS + 1 + END_CHARS);
    let long = clean(&format!("{}: disk full", "é".repeat(3_000)));
    assert!(long.len() <= MAX_CAUSE_BYTES && long.ends_with("é: disk full"));
}

#[test]
fn an_http_url_keeps_its_scheme_host_and_port() {
    let mut rng = fastrand::Rng::with_seed(1);
    for _ in 0..2_000 {
        let mut pick = |all: &[&'static str]| *rng.choice(all).unwrap();
        let scheme = pick(&[
            "http://",
            "https://",
            "wss://",
            "HTTPS://",
            "Http://",
            r"https:\/\/",
        ]);
        let user = pick(&["", "", "zq@", "zq:zq@", "zq:@", "zq:z/q@"]);
        let host = pick(&[
            "chat",
            "chat.example",
            "bücher.example",
            "[::1]",
            "10.0.0.1",
        ]);
        let port = pick(&["", ":8443"]);
        let path = pick(&[
            "",
            "/",
            "/hooks/zq",
            r"\/zq",
            "/bot1:zq/a",
            "/zq(1)'zq,zq",
            "/ü/zq",
        ]);
        let query = pick(&["", "?zq", "?a=zq&b=http://zq/zq", "#zq", "?a=zq#zq"]);
        let around = pick(&[
            "URL",
            "error sending request for url (URL): timed out",
            "can't reach URL: refused",
            "URL, URL and 'URL'.",
            "<URL> [URL] `URL`",
            r#"Error { url: "URL", status: 500 }"#,
            r#"{"url":"URL","error":"quota"}"#,
            r#""{\"url\":\"URL\"}""#,
        ]);
        let text = around.replace("URL", &[scheme, user, host, port, path, query].concat());
        let expected = around.replace("URL", &[scheme, host, port].concat());
        assert_eq!(clean(&text), expected, "{text}");
        assert_eq!(clean(&expected), expected);
    }
    let other = "redis://cache:6379/0 and /var/http/a: see http: a/b";
    assert_eq!(clean(other), other);
}

#[test]
fn a_parsed_url_keeps_its_scheme_host_and_port() {
    let url = r#"Url { scheme: "https", cannot_be_a_base: false, username: "zq", password: Some("zq"), host: Some(Domain("chat")), port: None, path: "/zq", query: Some("zq"), fragment: None }"#;
    let cut = r#"Url { scheme: "https", host: Some(Domain("chat")), port: None }"#;
    assert_eq!(
        clean(&format!("{url} to {url}: 500")),
        format!("{cut} to {cut}: 500")
    );
}

#[test]
fn a_text_of_the_payload_is_removed_in_each_spelling() {
    let mut rng = fastrand::Rng::with_seed(1);
    let letters = Vec::from_iter("abc@./ \"'\\\n\t\u{1}\u{301}é漢🦀".chars());
    for _ in 0..500 {
        let middle = (0..rng.usize(..60)).map(|_| rng.choice(&letters).unwrap());
        let text = format!("zzzz{}qqqq", String::from_iter(middle));
        let mut payload = json!(text);
        for _ in 0..rng.usize(1..4) {
            payload = match rng.bool() {
                true => json!([1, "a\"", payload]),
                false => json!({ "recipient": payload, "b": null }),
            };
        }
        let json = json!(text).to_string();
        for (quote, expected) in [
            (format!("<{text}>"), "<(payload)>"),
            (format!("<{text:?}>"), r#"<"(payload)">"#),
            (format!("<{json:?}>"), r#"<"\"(payload)\"">"#),
            (format!("<{payload}>"), "<(payload)>"),
        ] {
            let shown = without(&payload, &format!("no recipient {quote}: 550"));
            assert_eq!(shown, format!("no recipient {expected}: 550"), "{quote}");
        }
    }
}

#[test]
fn short_texts_and_names_of_fields_stay() {
    let payload =
        json!({ "customer": "1234567", "id": "12345678", "votes": { "ada@example.org": 1 } });
    assert_eq!(
        without(&payload, "customer 1234567, 12345678, ada@example.org"),
        "customer 1234567, (payload), (payload)"
    );
    assert_eq!(cause("a {} b", &[], &["{}"]), "a {} b");
}

#[test]
fn texts_that_overlap_or_have_other_escapes_are_removed() {
    let payload =
        r#"["Ada Lovelace", "Ada Lovelace-Byron", "Lovelace Street 5", "Jürgen M\u00FCller"]"#;
    for text in [
        "Ada Lovelace Street 5",
        "Ada Lovelace-Byron",
        "Jürgen Müller",
        r"Jürgen M\u00FCller",
        r"J\u00fcrgen M\u00fcller",
    ] {
        assert_eq!(cause(text, &[], &[payload]), "(payload)");
    }
}

#[test]
fn a_payload_does_not_hide_a_secret_from_the_filter() {
    let payload = json!(["password", "https://chat.example"]);
    let shown = without(&payload, "https://chat.example/zq refused password=zq");
    assert_eq!(shown, "(payload) refused (payload)=***");
}

#[test]
fn the_limit_of_the_length_leaves_no_part_of_a_text() {
    let payload = json!("zzzzzzzz@qqqqqqqq");
    for start in 985..1_000 {
        let before = "-".repeat(start);
        let after = "-".repeat(2_000);
        let shown = without(&payload, &format!("{before}zzzzzzzz@qqqqqqqq{after}"));
        assert!(!shown.contains(['z', 'q']), "{shown}");
    }
}

#[test]
fn the_runtimes_words_stay() {
    let error = Panicked::new("the handler", &"a handler panicked");
    let words = own_words(&error, |_| false);
    assert_eq!(
        cause(
            &with_causes(&error),
            &words,
            &[r#"["panicked", "the handler"]"#]
        ),
        "the handler panicked: a handler (payload)"
    );
}

/// To compare each text with each place would take hours.
#[test]
fn large_payloads_and_errors_take_no_quadratic_time() {
    let mut texts = Vec::from_iter((0..5_000).map(|n| format!("customer-{n:05}")));
    texts.extend(["a".repeat(8), "a".repeat(50_000) + "b"]);
    let urls = "http://a/".repeat(5_000);
    let error = format!("{} {} {urls}: refused", texts.concat(), "a".repeat(50_000));
    let start = Instant::now();
    let shown = without(&json!(texts), &error);
    assert_eq!(shown, "(payload) (payload) http://a: refused");
    assert!(start.elapsed() < Duration::from_secs(60));
}

#[derive(Debug, thiserror::Error)]
#[error(transparent)]
struct Wrapped(sqlx::Error);

#[test]
fn rejected_values_are_removed() {
    let rejected = || serde_json::from_str::<i64>("\"MARKER\"").unwrap_err();
    let in_column = |source| sqlx::Error::ColumnDecode {
        index: "contact".to_owned(),
        source,
    };
    let of_type = in_column("invalid value \"MARKER\" for enum Status".into());
    assert_eq!(with_causes(&of_type), "column contact can't be decoded");
    let store = crate::store::Error::Database {
        operation: "loading",
        source: in_column(rejected().into()),
    };
    let wrapped = Wrapped(in_column(rejected().into()));
    let decoded = sqlx::Error::Decode(rejected().into());
    for error in [
        &rejected() as &(dyn Error + 'static),
        &store,
        &wrapped,
        &decoded,
    ] {
        let text = with_causes(error);
        assert!(!text.contains("MARKER"), "{text}");
        assert!(text.contains("at line 1, column 8"), "{text}");
    }
    assert!(!format!("{store:?}").contains("MARKER"));
    let mismatch = "mismatched types; Rust type `i64` is not compatible with `TEXT`";
    assert!(with_causes(&in_column(mismatch.into())).ends_with(mismatch));
}

#[test]
fn values_are_removed_from_numbered_errors() {
    for (text, kept) in [
        (
            "1062 (23000): Duplicate entry 'a' for key 'MARKER' for key 'email'",
            "'email'",
        ),
        (
            "1366 (HY000): Incorrect integer value: 'it's MARKER' for column 'n'",
            "Incorrect integer",
        ),
        (
            "1292 (22007): Truncated incorrect DOUBLE value: 'MARKER'",
            "22007",
        ),
        (
            "1064 (42000): You have an error near 'MARKER' at line 1",
            "1064",
        ),
        (
            "1146 (42S02): Table 'shop.orders' doesn't exist",
            "'shop.orders'",
        ),
        (
            "1461 (HY000): Can't create more statements",
            "more statements",
        ),
    ] {
        let text = of_numbered(text).unwrap();
        assert!(text.contains(kept) && !text.contains("MARKER"), "{text}");
    }
    assert_eq!(of_numbered("(code: 5) database is locked"), None);
}

#[test]
fn causes_are_not_repeated() {
    let error = crate::store::Error::Database {
        operation: "reading",
        source: sqlx::Error::PoolClosed,
    };
    let text = of_error(&error);
    assert!(
        text.starts_with("the database failed while reading: "),
        "{text}"
    );
}
