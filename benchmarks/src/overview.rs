//! The rows of the book's page, each of which answers a question of users.

use std::fmt::Write as _;

use crate::comparison::{Comparison, print_without_goals};

/// A question with its rows.
pub(crate) struct Answer {
    pub(crate) question: &'static str,
    pub(crate) rows: Vec<Comparison>,
    /// The rows that the chart shows.
    pub(crate) bars: Vec<Comparison>,
}

/// The sections that have the rows.
pub(crate) const SECTIONS: [&str; 16] = [
    "commit",
    "relay",
    "import",
    "latency",
    "inbox",
    "groups",
    "own-sql",
    "slices",
    "mails",
    "backlog",
    "late",
    "delay",
    "idle",
    "sqlite",
    "end-to-end",
    "peers",
];

const ROWS: &str = include_str!("overview.txt");

/// Selects and renames the rows. Those that were not measured are left out.
pub(crate) fn answers(all: &[Comparison]) -> Vec<Answer> {
    let answer = |block: &'static str| {
        let (question, lines) = block.split_once('\n')?;
        let rows = Vec::from_iter(lines.lines().filter_map(|line| select(all, line)));
        let bars = Vec::from_iter(rows.iter().filter(|row| row.has_reference()).cloned());
        (!rows.is_empty()).then_some(Answer {
            question,
            rows,
            bars,
        })
    };
    ROWS.split("\n\n").skip(1).filter_map(answer).collect()
}

fn select(all: &[Comparison], line: &str) -> Option<Comparison> {
    let [_, label, what, against] = *Vec::from_iter(line.split('|').map(str::trim)) else {
        return None;
    };
    let fits = |text: &str, pattern: &str| match pattern.split_once('*') {
        Some((start, end)) => text.starts_with(start) && text.ends_with(end),
        None => text == pattern,
    };
    let fitting = all
        .iter()
        .filter(|row| fits(&row.what, what) && fits(&row.against, against));
    let mut row = fitting.min_by(|a, b| a.ratio.total_cmp(&b.ratio))?.clone();
    label.clone_into(&mut row.what);
    Some(row)
}

/// A heading and a table for each question.
pub(crate) fn tables(answers: &[Answer]) -> String {
    let tables = answers.iter().map(|answer| {
        format!(
            "### {}\n\n{}",
            answer.question,
            print_without_goals(&answer.rows)
        )
    });
    Vec::from_iter(tables).join("\n\n")
}

/// The table of the README.
pub(crate) fn headlines(all: &[Comparison]) -> String {
    let mut table = "| what | conditions | compared with | ratio |\n|---|---|---|---|".to_owned();
    let marked = |line: &'static str| {
        let (mark, _) = line.strip_prefix('+')?.split_once('|')?;
        let (place, conditions) = mark.split_once(' ')?;
        Some((
            place.parse::<u8>().ok()?,
            conditions.trim(),
            select(all, line)?,
        ))
    };
    let mut rows = Vec::from_iter(ROWS.lines().filter_map(marked));
    rows.sort_by_key(|(place, ..)| *place);
    for (_, conditions, row) in rows {
        let _ = write!(
            table,
            "\n| {} | {conditions} | {} | {:.2} |",
            row.what, row.against, row.ratio
        );
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::measure::Goal;

    #[test]
    fn the_fastest_other_crate_is_shown() {
        let all = [("slow", 1.0), ("fast", 4.0)].map(|(peer, rate)| {
            let what = "from the outbox to a saved aggregate, grouped".to_owned();
            Comparison::new(what, peer.to_owned(), "", Goal::More, &[8.0], &[rate]).unwrap()
        });
        assert_eq!(answers(&all).len(), 1);
        let shown = tables(&answers(&all));
        assert!(shown.contains("| fast ") && shown.contains("| 2.00 "));
        assert!(!shown.contains("slow"));
    }

    fn row(what: &str, against: &str) -> Comparison {
        let (what, against) = (what.to_owned(), against.to_owned());
        Comparison::new(what, against, "", Goal::More, &[1.0], &[1.0]).unwrap()
    }

    #[test]
    fn the_readme_has_the_marked_rows_in_their_order() {
        let table = headlines(&[
            row("relay, drain 9 rows", "SKIP LOCKED, DELETE"),
            row("send a backlog of mails", "a worker by hand"),
            row("a handler with own SQL and an event", "by hand"),
            row("load, save and raise", "by hand"),
            row("commit, one event, 8 connections", "BEGIN, COMMIT"),
        ]);
        let labels = table.lines().filter_map(|line| line.split(" | ").next());
        let expected = [
            "| commit an aggregate with an event",
            "| handler with an aggregate",
            "| own SQL and an event",
            "| mail as an external call",
        ];
        assert_eq!(Vec::from_iter(labels.skip(2)), expected);
    }

    #[test]
    fn the_chart_leaves_out_a_row_without_a_reference() {
        let answers = answers(&[row("statements of an idle instance", "")]);
        assert!(tables(&answers).contains("idle"));
        assert!(!crate::chart::svg(&answers).contains("idle"));
    }

    #[test]
    fn each_row_of_the_book_is_selected() {
        let page = include_str!("../../book/src/performance.md");
        let labels = |text: &'static str| {
            let cells = text.lines().filter_map(|line| line.split('|').nth(1));
            Vec::from_iter(
                cells
                    .map(str::trim)
                    .filter(|label| *label != "what" && !label.starts_with('-')),
            )
        };
        assert_eq!(labels(page), labels(ROWS));
    }
}
