//! Connects [`Cli`] to clap, whose errors quote arguments, and so can show a password.

use std::env;
use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgMatches, Args, Command, CommandFactory, Error, FromArgMatches, Parser};
use outbox_runtime::inspect::text::{hide_passwords, is_invisible};

use crate::output::safe;
use crate::{Arguments, Cli};

/// The id of the arguments that another program's parser passes on unread.
const UNREAD: &str = "outbox_arguments";
/// These options accept any text, so no error quotes their values.
const URL_OPTIONS: [&str; 4] = ["-d", "--database", "--broker", "--wal-url"];

impl Parser for Cli {
    fn parse() -> Self {
        Self::parse_from(env::args_os())
    }

    fn try_parse() -> Result<Self, Error> {
        Self::try_parse_from(env::args_os())
    }

    fn parse_from<I, T>(arguments: I) -> Self
    where
        I: IntoIterator<Item = T>,
        T: Into<OsString> + Clone,
    {
        Self::try_parse_from(arguments).unwrap_or_else(|error| error.exit())
    }

    fn try_parse_from<I, T>(arguments: I) -> Result<Self, Error>
    where
        I: IntoIterator<Item = T>,
        T: Into<OsString> + Clone,
    {
        let arguments = Vec::from_iter(arguments.into_iter().map(Into::<OsString>::into));
        parse(&arguments).map_err(|error| error.format(&mut Self::command()))
    }
}

impl CommandFactory for Cli {
    fn command() -> Command {
        Arguments::command()
    }

    fn command_for_update() -> Command {
        Arguments::command_for_update()
    }
}

impl Args for Cli {
    fn group_id() -> Option<clap::Id> {
        Arguments::group_id()
    }

    /// The program that mounts the command prints the errors of its own parser. If one of them could quote a password,
    /// that parser only collects the arguments, and `from_arg_matches` reads them.
    fn augment_args(command: Command) -> Command {
        let typed = texts(&Vec::from_iter(env::args_os()));
        let mut parts = typed.splitn(2, |word| word == command.get_name());
        if !parts.nth(1).is_some_and(must_not_be_quoted) {
            return Arguments::augment_args(command);
        }
        let unread = Arg::new(UNREAD)
            .num_args(1..)
            .trailing_var_arg(true)
            .allow_hyphen_values(true)
            .value_parser(clap::value_parser!(OsString));
        command.disable_help_flag(true).arg(unread)
    }

    fn augment_args_for_update(command: Command) -> Command {
        Arguments::augment_args_for_update(command)
    }
}

impl FromArgMatches for Cli {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        match matches.try_get_many::<OsString>(UNREAD) {
            Ok(Some(unread)) => {
                let program = std::iter::once(OsString::from("outbox"));
                parse(&Vec::from_iter(program.chain(unread.cloned())))
            }
            _ => Arguments::from_arg_matches(matches).map(Self),
        }
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        self.0.update_from_arg_matches(matches)
    }
}

fn parse(arguments: &[OsString]) -> Result<Cli, Error> {
    let typed = texts(arguments);
    let matches = Arguments::command().try_get_matches_from(arguments);
    let matches = matches.map_err(|error| without_passwords(error, &typed.join(" ")))?;
    // clap drops the values before a subcommand if there are others after it.
    let options = typed.iter().take_while(|word| *word != "--");
    let given = options.filter(|word| word.starts_with("-d") || word.starts_with("--database"));
    let given = given.filter(|word| !is_value(&matches, word));
    if given.count() > matches.get_raw("database").map_or(0, Iterator::count) {
        let text =
            "`--database` appears before and after the command; move all of them to one side";
        return Err(Error::raw(ErrorKind::ArgumentConflict, text));
    }
    Arguments::from_arg_matches(&matches).map(Cli)
}

/// Whether clap has read the word as a value, such as a stream that begins with `-d`.
fn is_value(matches: &ArgMatches, word: &str) -> bool {
    let ids = matches.ids();
    let mut values = ids.filter_map(|id| matches.try_get_raw(id.as_str()).ok().flatten());
    values.any(|mut values| values.any(|value| value == word))
        || (matches.subcommand()).is_some_and(|(_, matches)| is_value(matches, word))
}

fn texts(arguments: &[OsString]) -> Vec<String> {
    let texts = arguments.iter().map(|one| one.to_string_lossy());
    texts.map(Into::into).collect()
}

fn must_not_be_quoted(words: &[String]) -> bool {
    let typed = words.join(" ");
    let (shown, mut is_url) = (hide_passwords(&typed), false);
    words.iter().any(|word| {
        let is_expected = is_url || URL_OPTIONS.iter().any(|option| word.starts_with(option));
        is_url = URL_OPTIONS.contains(&word.as_str());
        !is_expected && (!shown.contains(word.as_str()) || word.contains(is_invisible))
    })
}

/// A quoted value can be a part of a password, which the shell has split at a space, or clap at a comma.
fn without_passwords(mut error: Error, typed: &str) -> Error {
    let shown = hide_passwords(typed);
    let replace = |(kind, value): (ContextKind, &ContextValue)| {
        let ContextValue::String(value) = value else {
            return None;
        };
        let is_part = typed.contains(value.as_str()) && !shown.contains(&*hide_passwords(value));
        let replacement = if is_part {
            "***".to_owned()
        } else {
            safe(value)
        };
        (replacement != *value).then_some((kind, replacement))
    };
    let replacements = Vec::from_iter(error.context().filter_map(replace));
    if !replacements.is_empty() {
        error.remove(ContextKind::Suggested);
    }
    for (kind, replacement) in replacements {
        error.insert(kind, ContextValue::String(replacement));
    }
    error
}
