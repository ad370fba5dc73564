//! The pages that rustdoc writes for a user's types.

use std::fs;

use crate::{PROGRAM, built};

/// Names that only generated code needs.
const HELPERS: [&str; 9] = [
    "__DB",
    "__Outbox",
    "Checked",
    "ChildRow",
    "ColumnField",
    "ColumnValue",
    "IdPart",
    "Probe",
    "ValueObjectRow",
];

#[test]
fn the_pages_of_a_model_show_no_helpers() {
    let runtime = built::runtime();
    assert_eq!(built::build(&runtime, PROGRAM), [""; 0]);
    let mut rustdoc = built::command("rustdoc", &runtime, PROGRAM);
    assert!(rustdoc.status().expect("rustdoc runs").success());
    let folder = rustdoc.get_current_dir().expect("a folder");
    for (page, wanted) in [
        ("struct.Order", "impl Aggregate for Order"),
        ("struct.Order", "type Id = OrderId"),
        ("struct.Shelf", "type Id = ShelfId"),
        ("struct.Line", "impl Child for Line"),
        ("struct.Money", "impl ValueObject for Money"),
        ("struct.ShelfId", "impl Display for ShelfId"),
        ("struct.OrderId", "impl Display for OrderId"),
        ("struct.Extras", "impl Debug for Extras"),
        ("enum.Progress", "impl ValueObject for Progress"),
    ] {
        let html = fs::read_to_string(folder.join(format!("doc/program/{page}.html")));
        let text = without_tags(&html.expect("a page"));
        assert!(text.contains(wanted), "{page} lacks `{wanted}`: {text}");
        for helper in HELPERS {
            assert!(!text.contains(helper), "{page} shows `{helper}`: {text}");
        }
    }
}

fn without_tags(html: &str) -> String {
    let after_tags = html.split('<').filter_map(|part| part.split_once('>'));
    after_tags.map(|(_, text)| text).collect()
}
