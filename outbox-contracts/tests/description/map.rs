//! The map in a Markdown file.

use std::fs;

use outbox_contracts::{Mode, ServiceMap};
use tempfile::tempdir;

use crate::{app, assert_error, describe, shop};

#[tokio::test]
async fn services_are_joined_and_unmatched_events_are_marked() {
    let (sales, mail) = (tempdir().unwrap(), tempdir().unwrap());
    shop("order_grown", &sales).run(Mode::Write).unwrap();
    describe(&app("a\"b"), "call", &mail)
        .run(Mode::Write)
        .unwrap();
    let file = sales.path().join("map.md");
    let draw = |folders: Vec<_>| {
        ServiceMap::in_file(&file, folders)
            .run(Mode::Write)
            .unwrap();
        fs::read_to_string(&file).unwrap()
    };

    assert!(draw(vec![mail.path()]).contains("sent<br>no known source"));
    let both = draw(vec![mail.path(), sales.path()]);
    for part in [
        r#"event_sent(["sent"])"#,
        "paid<br>no handler",
        "aggregate_in_shop_Order --> event_sent",
        r#"event_sent -->|"calls send"| consumer_in_a_b_mail"#,
        "consumer in a#34;b",
    ] {
        assert_eq!(both.matches(part).count(), 1, "{part}: {both}");
    }
}

#[tokio::test]
async fn the_text_around_the_map_is_kept() {
    let folder = tempdir().unwrap();
    let file = folder.path().join("README.md");
    let run = |mode| ServiceMap::in_file(&file, [folder.path()]).run(mode);
    assert_error(run(Mode::Write), "is missing");
    shop("base", &folder).run(Mode::Write).unwrap();
    let (head, tail) = (
        "\u{feff}# Shop\r\n<!-- service map -->\r\n",
        "<!-- end of service map -->\r\nMore",
    );
    fs::write(&file, head).unwrap();
    assert_error(run(Mode::Write), "unpaired");

    fs::write(&file, [head, tail].concat()).unwrap();
    assert_error(run(Mode::Check), "outdated");
    run(Mode::Write).unwrap();
    run(Mode::Check).unwrap();
    let text = fs::read_to_string(&file).unwrap();
    assert!(text.starts_with(head) && text.ends_with(tail), "{text}");
    assert_eq!(text.matches('\n').count(), text.matches("\r\n").count());
}

#[tokio::test]
async fn a_consumer_raises_its_failure_event() {
    let folder = tempdir().unwrap();
    let file = folder.path().join("map.md");
    shop("failing", &folder).run(Mode::Write).unwrap();
    ServiceMap::in_file(&file, [folder.path()])
        .run(Mode::Write)
        .unwrap();
    let map = fs::read_to_string(&file).unwrap();
    assert!(map.contains("consumer_mail -->|fails| event_paid"), "{map}");
    assert!(map.contains("\"paid<br>no handler"), "{map}");
}
