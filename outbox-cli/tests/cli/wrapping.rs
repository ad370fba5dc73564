//! A suggested command is only broken with backslashes if the output knows its name.

#[path = "../../src/output/command_names.rs"]
mod command_names;

use clap::{Command, CommandFactory};

#[test]
fn the_output_knows_each_command() {
    let program = outbox_cli::Cli::command();
    let names = Vec::from_iter(program.get_subcommands().map(Command::get_name));
    assert_eq!(names, command_names::COMMAND_NAMES);
}
