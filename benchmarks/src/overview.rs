//! The rows of the book's page, each of which answers a question of users.

use std::fmt::Write as _;

use crate::measure::{Comparison, print_without};

/// A question with its rows.
pub(crate) struct Answer {
    pub(crate) question: &'static str,
    pub(crate) rows: Vec<Comparison>,
}

/// The sections that have the rows.
pub(crate) const SECTIONS: [&str; 11] = [
    "commit",
    "relay",
    "import",
    "latency",
    "inbox",
    "groups",
    "slices",
    "mails",
    "sqlite",
    "end-to-end",
    "peers",
];

const ROWS: &str = include_str!("overview.txt");

/// Selects and renames the rows. Those that were not measured are left out.
pub(crate) fn answers(all: &[Comparison]) -> Vec<Answer> {
    let answer = |block: &'static str| {
        let (question, rows) = block.split_once('\n')?;
        let rows = Vec::from_iter(rows.lines().filter_map(|line| select(all, line)));
        (!rows.is_empty()).then_some(Answer { question, rows })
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
            print_without(&answer.rows, &["goal", ""])
        )
    });
    Vec::from_iter(tables).join("\n\n")
}

/// The table of the README.
pub(crate) fn headlines(all: &[Comparison]) -> String {
    let mut table = "| what | conditions | compared with | ratio |\n|---|---|---|---|".to_owned();
    let marked = |line: &'static str| {
        let (conditions, _) = line.strip_prefix('+')?.split_once('|')?;
        Some((conditions.trim(), select(all, line)?))
    };
    for (conditions, row) in ROWS.lines().filter_map(marked) {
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
        assert!(headlines(&all).ends_with("| fast | 2.00 |"));
        assert_eq!(answers(&all).len(), 1);
        assert!(!tables(&answers(&all)).contains("slow"));
    }

    #[test]
    fn the_book_has_each_row() {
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
