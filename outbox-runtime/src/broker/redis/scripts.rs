//! Lua scripts, which run in one step at the server.

use std::sync::LazyLock;
use std::time::Duration;

use ::redis::{Cmd, Script};

use super::entry::EntryId;

/// Appends entries to a stream.
pub(super) static PUBLISH: LazyLock<Script> = LazyLock::new(|| script(include_str!("publish.lua")));
/// Makes a reader the only consumer of its group. Creates the group if it is missing.
pub(super) static TAKE_OVER: LazyLock<Script> =
    LazyLock::new(|| script(include_str!("take_over.lua")));
/// Reads entries, if no other reader has taken over.
pub(super) static READ: LazyLock<Script> = LazyLock::new(|| script(include_str!("read.lua")));
/// Finds out which entries a group has acknowledged.
pub(super) static POSITION: LazyLock<Script> =
    LazyLock::new(|| script(include_str!("position.lua")));

fn script(code: &str) -> Script {
    Script::new(&[include_str!("common.lua"), code].concat())
}

/// A call of a script for one stream, without further arguments.
pub(super) fn script_call(script: &Script, stream: &str) -> Cmd {
    let mut call = ::redis::cmd("EVALSHA");
    call.arg(script.get_hash()).arg(1).arg(stream);
    call
}

/// A call of [`PUBLISH`] without entries. It checks that the stream has not lost the entry `confirmed`.
pub(super) fn publish_command(
    stream: &str,
    keep: Duration,
    declares: bool,
    confirmed: Option<EntryId>,
) -> Cmd {
    let mut call = script_call(&PUBLISH, stream);
    match keep.as_millis() {
        0 => call.arg(""),
        age => call.arg(u64::try_from(age).unwrap_or(u64::MAX)),
    };
    call.arg(u8::from(declares)).arg(EntryId::text(confirmed));
    call
}
