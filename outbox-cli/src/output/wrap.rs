//! Breaks lines at a width. A suggested command is broken with backslashes, so that it can be copied.

use unicode_width::UnicodeWidthStr;

use super::command_names::COMMAND_NAMES;

const PROGRAM: &str = "outbox ";

/// The width of a text on a terminal.
pub(super) fn columns(text: &str) -> usize {
    let parts = anstream::adapter::strip_str(text);
    parts.map(UnicodeWidthStr::width).sum()
}

/// Wraps a line that can contain commands: in backticks, or at its end.
pub(super) fn line(line: &str, width: usize) -> Vec<String> {
    if columns(line) <= width {
        return vec![line.to_owned()];
    }
    let indent = hanging_indent(line, width);
    let (mut lines, mut rest) = (Vec::new(), line.to_owned());
    while let Some((before, command, after)) = long_command(&rest, width.saturating_sub(indent + 3))
    {
        let mut start = before.to_owned();
        if before.contains(char::is_alphanumeric) || columns(before) > width / 2 {
            lines.extend(prose(before.trim_end(), indent, width));
            start = " ".repeat((indent + 2).min(width / 2));
        }
        lines.extend(continued(start, command, width));
        rest = " ".repeat(indent) + after.trim_start_matches([',', ';', '.', ' ']);
    }
    if !rest.trim().is_empty() {
        lines.extend(prose(&rest, indent, width));
    }
    lines
}

/// The indent of further lines: after an arrow or the first column, or else that of the line.
pub(super) fn hanging_indent(line: &str, width: usize) -> usize {
    let text = line.trim_start();
    let second_column = text.split_once("  ").map(|(_, rest)| rest.trim_start());
    let rests = [text.strip_prefix("-> "), second_column, Some(text)];
    let mut indents =
        (rests.into_iter().flatten()).map(|rest| columns(line).saturating_sub(columns(rest)));
    indents
        .find(|&indent| indent <= max_indent(width))
        .unwrap_or(0)
}

const fn max_indent(width: usize) -> usize {
    width / 8 * 5
}

/// Wraps at spaces. Text in backticks and words are only broken if they are too long for a line.
pub(super) fn prose(text: &str, indent: usize, width: usize) -> Vec<String> {
    if columns(text) <= width {
        return vec![text.to_owned()];
    }
    let margin = " ".repeat(indent.min(max_indent(width)));
    let (mut lines, mut line, mut rest) = (Vec::new(), String::new(), text);
    let mut break_line = |line: &mut String| {
        lines.push(
            std::mem::replace(line, margin.clone())
                .trim_end()
                .to_owned(),
        );
    };
    let room = width - margin.len();
    while !rest.is_empty() {
        let (word, after) = next_word(rest, room);
        let (used, needed) = (columns(&line), columns(word.trim_end()));
        if used + needed > width && needed <= room {
            break_line(&mut line);
        }
        if needed <= room {
            line += word;
        } else {
            for c in word.chars() {
                if c != ' ' && columns(&line) + columns(c.encode_utf8(&mut [0; 4])) > width {
                    break_line(&mut line);
                }
                line.push(c);
            }
        }
        rest = after;
    }
    break_line(&mut line);
    lines
}

/// Splits after the first word and its spaces.
fn next_word(text: &str, room: usize) -> (&str, &str) {
    let split = |from: usize| {
        let end = text.get(from..).and_then(|rest| rest.find(' '));
        let after = text.get(end.map_or(text.len(), |end| from + end)..);
        text.split_at(text.len() - after.unwrap_or_default().trim_start_matches(' ').len())
    };
    let code = text.strip_prefix('`').and_then(closing_backtick);
    let code = code.map(|length| split(length + 1));
    let code = code.filter(|(word, _)| columns(word.trim_end()) <= room);
    code.unwrap_or_else(|| split(0))
}

/// Splits around the first command that needs lines of its own. One in backticks does if it is wider than `room`.
fn long_command(text: &str, room: usize) -> Option<(&str, &str, &str)> {
    text.match_indices(PROGRAM).find_map(|(start, _)| {
        let (before, rest) = text.split_at(start);
        let name = rest.get(PROGRAM.len()..)?.split([' ', '`']).next()?;
        if !COMMAND_NAMES.contains(&name) {
            return None;
        }
        let Some(before) = before.strip_suffix('`') else {
            let is_word = before.is_empty() || before.ends_with(' ');
            return is_word.then_some((before, rest, ""));
        };
        let (command, after) = rest.split_at(closing_backtick(rest)?);
        (columns(command) > room).then_some((before, command, after.get(1..)?))
    })
}

fn closing_backtick(text: &str) -> Option<usize> {
    let mut offset = 0;
    for (quote, atom) in atoms(text) {
        if quote.is_empty() && atom == "`" {
            return Some(offset);
        }
        offset += atom.len();
    }
    None
}

/// Appends a command to `line`, and continues it on further lines.
fn continued(mut line: String, command: &str, width: usize) -> Vec<String> {
    if columns(&line) + columns(command) <= width {
        return vec![line + command];
    }
    let margin = " ".repeat(columns(&line) + 2);
    let (atoms, mut lines) = (Vec::from_iter(atoms(command)), Vec::new());
    for (number, word) in atoms.split(|&atom| atom == ("", " ")).enumerate() {
        let needed: usize = word.iter().map(|(_, atom)| columns(atom)).sum();
        if number > 0 && columns(&line) + " ".len() + needed + " \\".len() > width {
            lines.push(std::mem::replace(&mut line, margin.clone()) + " \\");
        } else if number > 0 {
            line.push(' ');
        }
        for &(quote, atom) in word {
            // Within a word, the quote ends before the backslash, and the next line has no indent.
            if columns(&line) + columns(atom) + "'\\".len() > width {
                let closing = quote.trim_start_matches('$');
                lines.push(std::mem::replace(&mut line, quote.to_owned()) + closing + "\\");
            }
            line += atom;
        }
    }
    lines.push(line);
    lines
}

/// The parts of a command that can't be broken, each with the quote that is open before it.
fn atoms(mut text: &str) -> impl Iterator<Item = (&'static str, &str)> {
    let mut open = "";
    std::iter::from_fn(move || {
        let before = open;
        let characters = match (open, text.chars().next()?) {
            ("", '$') if text.starts_with("$'") => {
                open = "$'";
                2
            }
            ("", '\'') => {
                open = "'";
                1
            }
            (_, '\'') => {
                open = "";
                1
            }
            ("", '\\') => 2,
            ("$'", '\\') => "\\000".len(),
            _ => 1,
        };
        let end = text.char_indices().nth(characters);
        let (atom, rest) = text.split_at(end.map_or(text.len(), |(end, _)| end));
        text = rest;
        Some((before, atom))
    })
}
