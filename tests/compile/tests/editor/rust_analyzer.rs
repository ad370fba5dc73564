//! Completion and renaming, with the real rust-analyzer.

use super::client::Editor;
use crate::PROGRAM;

/// The text before a field's type, and that type.
const FIELDS: [(&str, &str); 24] = [
    ("Full(", "Filled"),
    ("pub struct Sku(", "String"),
    ("pub struct Extras(", "Vec<Money>"),
    ("cents: ", "i64"),
    ("currency: ", "Currency"),
    ("parcel: ", "Sku"),
    ("hall: ", "i32"),
    ("owner: ", "OrderId"),
    ("id: ", "i32"),
    ("article: ", "Sku"),
    ("amount: ", "i16"),
    ("price: ", "Money"),
    ("id: ", "OrderId"),
    ("number: ", "String"),
    ("gift: Option<", "Sku"),
    ("billed_in: ", "Currency"),
    ("progress: ", "Progress"),
    ("notes: ", "Vec<String>"),
    ("views: ", "u8"),
    ("items: Vec<", "Line"),
    ("place: ", "ShelfId"),
    ("stock: ", "Sku"),
    ("receipt: ", "i64"),
    ("attempts: ", "i64"),
];

/// The text before the cursor, the name to rename, and how often that name stays.
const NAMES: [(&str, &str, usize); 27] = [
    ("fn ", "charge", 0),
    ("after = ", "charge", 0),
    ("fn ", "refund", 0),
    ("mod ", "bank", 0),
    ("fn ", "look_up", 0),
    ("fn ", "give_up", 0),
    ("fn ", "mail", 0),
    ("fn ", "book", 0),
    ("fn ", "finish", 0),
    ("struct ", "Placed", 0),
    ("struct ", "Paid", 0),
    ("struct ", "PaidBefore", 0),
    ("struct ", "Filled", 0),
    ("enum ", "ShelfEvent", 0),
    ("    ", "Full", 0),
    ("struct ", "Order", 0),
    ("struct ", "Line", 0),
    ("struct ", "Sku", 0),
    ("struct ", "Checkout", 0),
    ("    ", "Sent", 0),
    ("    ", "High", 0),
    ("    ", "stock", 0),
    ("    ", "article", 0),
    ("    ", "items", 0),
    ("{ ", "parcel", 0),
    // `unique(..)` and the keys keep the old name, and then fail to compile.
    ("    ", "number", 1),
    ("pub ", "receipt", 2),
];

/// One test has both, because most of its time is the start of the server.
#[test]
#[ignore = "needs rust-analyzer"]
fn completion_and_renaming_work_inside_the_attributes() {
    let mut editor = Editor::open(PROGRAM);
    let mut problems = Vec::new();
    for (before, name, staying) in NAMES {
        problems.extend(rename(&mut editor, before, name, staying));
    }
    for (before, ty) in FIELDS {
        for typed in [ty, "Off", ""] {
            problems.extend(complete(&mut editor, before, ty, typed));
        }
    }
    editor.close();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Replaces a field's type by `typed`, and asks for completions in its first word.
fn complete(editor: &mut Editor, before: &str, ty: &str, typed: &str) -> Option<String> {
    let start = find(before, ty);
    let mut text = PROGRAM.to_owned();
    text.replace_range(start..start + ty.len(), typed);
    editor.set_text(&text);
    let offered = editor.complete(start + typed.len().min(2));
    let has_types = ["Offered", "String", "i64"].map(|ty| offered.iter().any(|name| name == ty));
    (has_types != [true; 3]).then(|| format!("`{before}{typed}` lacks types: {offered:?}"))
}

/// Each edit must replace the name and nothing around it.
fn rename(editor: &mut Editor, before: &str, name: &str, staying: usize) -> Option<String> {
    let new = format!("{name}2");
    let edits = editor.rename(find(before, name), &new);
    let changes = edits
        .iter()
        .map(|(range, to)| (&PROGRAM[range.clone()], to));
    let changes = Vec::from_iter(changes);
    let is_right = changes.iter().all(|change| *change == (name, &new))
        && changes.len() + staying == words(name).count();
    (!is_right).then(|| format!("renaming `{before}{name}` changes {changes:?}"))
}

/// The first place where `text` follows `before`.
fn find(before: &str, text: &str) -> usize {
    let found = words(text).find(|start| PROGRAM[..*start].ends_with(before));
    found.expect("the program has this text")
}

/// The places where `text` is not a part of a longer name.
fn words(text: &str) -> impl Iterator<Item = usize> {
    let starts = PROGRAM.match_indices(text).map(|(start, _)| start);
    starts.filter(move |start| {
        !PROGRAM[..*start].ends_with(is_in_name)
            && !PROGRAM[start + text.len()..].starts_with(is_in_name)
    })
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}
