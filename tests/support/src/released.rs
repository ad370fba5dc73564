//! The lists in `tests/released/lists/`, which only grow.
//!
//! A list consists of blocks. Each starts with the version that added its items, and their checksum. So a search and
//! replace in the whole repository can't rename an item unnoticed.

use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

use crc::{CRC_32_ISCSI, Crc};

/// Environment variable with which tests add new items to their lists, instead of failing.
pub const EXTEND: &str = "OUTBOX_TEST_EXTEND_LISTS";

/// Compares the items that the code offers with the list `name`. `extends` adds the new ones to it.
///
/// # Errors
/// If a listed item is missing, an item is not listed, or the list was edited.
pub fn check(name: &str, items: &BTreeSet<String>, extends: bool) -> Result<(), String> {
    let file = format!("released/lists/{name}.txt");
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name(&file);
    let list = fs::read_to_string(&path).unwrap_or_default();
    let result = new_block(&list, items).and_then(|block| match block {
        None => Ok(()),
        Some(block) if extends => {
            fs::write(&path, list + &block).map_err(|error| error.to_string())
        }
        Some(block) => Err(format!(
            "new items are not listed; if they are to stay for ever, run `cargo xtask lists --write`:\n{block}"
        )),
    });
    result.map_err(|error| format!("tests/{file}: {error}"))
}

/// Like [`check`], for tests.
///
/// # Panics
/// With the error of `check`.
#[track_caller]
pub fn assert_listed(name: &str, items: &BTreeSet<String>) {
    if let Err(error) = check(name, items, env::var_os(EXTEND).is_some()) {
        panic!("{error}");
    }
}

/// The block with the items that `list` lacks.
fn new_block(list: &str, items: &BTreeSet<String>) -> Result<Option<String>, String> {
    let listed = read(list)?;
    let items = BTreeSet::from_iter(items.iter().map(String::as_str));
    let missing = Vec::from_iter(listed.difference(&items).copied());
    let new = Vec::from_iter(items.difference(&listed).copied());
    let lines = new.join("\n");
    if !missing.is_empty() {
        return Err(format!(
            "released items are gone or have changed; restore and deprecate them:\n{}\n\nnew items:\n{lines}",
            missing.join("\n")
        ));
    }
    let version = env!("CARGO_PKG_VERSION");
    Ok((!new.is_empty()).then(|| format!("== {version} {}\n{lines}\n", checksum(&new))))
}

/// The items of a list. A line `-- item // reason` withdraws an item whose change breaks no program.
fn read(list: &str) -> Result<BTreeSet<&str>, String> {
    let lines = list.lines().filter(|line| !line.is_empty());
    let (withdrawn, lines): (Vec<_>, Vec<_>) = lines.partition(|line| line.starts_with("-- "));
    let mut listed = BTreeSet::new();
    let blocks = lines.chunk_by(|_, next| !next.starts_with("== "));
    for (head, items) in blocks.filter_map(<[_]>::split_first) {
        if !head.ends_with(&checksum(items)) {
            return Err(format!(
                "the block `{head}` was edited; restore it, because released items keep their names"
            ));
        }
        listed.extend(items);
    }
    for line in withdrawn {
        let parts = line.trim_start_matches("-- ").rsplit_once(" // ");
        if !parts.is_some_and(|(item, _reason)| listed.remove(item)) {
            return Err(format!("`{line}` must be `-- listed item // reason`"));
        }
    }
    Ok(listed)
}

fn checksum(items: &[&str]) -> String {
    let sum = Crc::<u32>::new(&CRC_32_ISCSI).checksum(items.join("\n").as_bytes());
    format!("{sum:08x}")
}

#[cfg(test)]
mod tests {
    fn new_block(list: &str, items: &str) -> Result<Option<String>, String> {
        super::new_block(list, &items.split(' ').map(str::to_owned).collect())
    }

    fn two_blocks() -> String {
        let first = new_block("", "begin save").unwrap().unwrap();
        let second = new_block(&first, "begin load save").unwrap().unwrap();
        assert_eq!(Vec::from_iter(second.lines().skip(1)), ["load"]);
        first + &second
    }

    #[test]
    fn a_complete_list_passes_with_any_line_ending() {
        for list in [two_blocks(), two_blocks().replace('\n', "\r\n")] {
            assert_eq!(new_block(&list, "begin load save"), Ok(None));
        }
    }

    #[test]
    fn a_renamed_item_fails_even_if_the_list_is_renamed_too() {
        let error = new_block(&two_blocks(), "load save start").unwrap_err();
        assert!(error.contains("deprecate them:\nbegin\n"), "{error}");
        for replacement in ["start\n", ""] {
            let edited = two_blocks().replace("begin\n", replacement);
            let error = new_block(&edited, "load save start").unwrap_err();
            assert!(error.contains("was edited"), "{error}");
        }
    }

    #[test]
    fn only_a_listed_item_with_a_reason_is_withdrawn() {
        let with = |line| new_block(&(two_blocks() + line), "load save");
        assert_eq!(with("-- begin // it is generic"), Ok(None));
        for line in ["-- begin", "-- other // it is generic"] {
            assert!(with(line).unwrap_err().contains("must be"));
        }
    }
}
