//! The list of the commands and their flags.

use std::collections::BTreeSet;

use clap::{Arg, ArgAction, Command, CommandFactory};
use outbox_test_support::released::assert_listed;

#[test]
fn the_flags_are_listed() {
    let mut cli = outbox_cli::Cli::command();
    cli.build();
    let mut items = BTreeSet::new();
    add_command("outbox", &cli, &mut items);
    assert_listed("command", &items);
}

fn add_command(path: &str, command: &Command, items: &mut BTreeSet<String>) {
    // A further required argument changes this line.
    let required = command.get_arguments().filter(|one| one.is_required_set());
    items.insert(format!("{path}: {} required", required.count()));
    for argument in command.get_arguments() {
        for name in names(argument) {
            items.extend(
                properties(argument)
                    .iter()
                    .map(|one| format!("{path} {name}: {one}")),
            );
        }
    }
    for below in command
        .get_subcommands()
        .filter(|one| one.get_name() != "help")
    {
        for name in below.get_all_aliases().chain([below.get_name()]) {
            add_command(&format!("{path} {name}"), below, items);
        }
    }
}

/// An alias counts as a name, so a flag can get a new name beside the old one.
fn names(argument: &Arg) -> Vec<String> {
    let long = argument
        .get_all_aliases()
        .into_iter()
        .flatten()
        .chain(argument.get_long());
    let short = argument
        .get_all_short_aliases()
        .into_iter()
        .flatten()
        .chain(argument.get_short());
    let mut names = Vec::from_iter(long.map(|name| format!("--{name}")));
    names.extend(short.map(|letter| format!("-{letter}")));
    names.extend(argument.get_index().map(|index| format!("<{index}>")));
    names
}

/// What a script can rely on.
fn properties(argument: &Arg) -> Vec<String> {
    let action = argument.get_action();
    let mut found = Vec::from_iter(
        argument
            .get_env()
            .map(|name| format!("or {}", name.display())),
    );
    if !action.takes_values() {
        found.push("switch".to_owned());
        return found;
    }
    found.push("takes a value".to_owned());
    found.extend(matches!(action, ArgAction::Append).then(|| "repeatable".to_owned()));
    found.extend(
        argument
            .get_value_delimiter()
            .map(|one| format!("split at {one:?}")),
    );
    found.extend(
        argument
            .get_default_values()
            .iter()
            .map(|one| format!("default {one:?}")),
    );
    for value in argument.get_possible_values() {
        found.extend(
            value
                .get_name_and_aliases()
                .map(|name| format!("accepts {name}")),
        );
    }
    found
}
