//! A row of the result, its goal, and the tables that show such rows.

use std::fmt;

use anyhow::{Result, ensure};
use comfy_table::{Table, presets};

/// The required ratio.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Goal {
    AtLeast(f64),
    AtMost(f64),
    /// A limit for our own figure instead of the ratio.
    OursAtMost(f64),
    /// No goal, and more is better.
    More,
    /// No goal, and less is better.
    Less,
    /// No goal, because a profile has shown that the processors allow only about this ratio.
    Limit(f64),
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::AtLeast(ratio) => write!(f, "≥ {ratio}"),
            Self::More | Self::Less => Ok(()),
            Self::Limit(ratio) => write!(f, "limit: {ratio}"),
            Self::AtMost(ratio) => write!(f, "≤ {ratio}"),
            Self::OursAtMost(figure) => write!(f, "ours ≤ {figure}"),
        }
    }
}

/// A row of the result: two figures and their ratio.
#[derive(Debug, Clone)]
pub(crate) struct Comparison {
    pub(crate) what: String,
    /// Empty if the figure has no reference. Then ratio and spread are those of the figure itself.
    pub(crate) against: String,
    unit: &'static str,
    /// The median of our rounds.
    ours: f64,
    /// The ratio of the medians.
    pub(crate) ratio: f64,
    /// The lowest and the highest ratio of a single round, or of a single run.
    spread: (f64, f64),
    pub(crate) goal: Goal,
}

impl Comparison {
    pub(crate) fn new(
        what: String,
        against: String,
        unit: &'static str,
        goal: Goal,
        ours: &[f64],
        theirs: &[f64],
    ) -> Result<Self> {
        let ratios = ours.iter().zip(theirs).map(|(ours, theirs)| ours / theirs);
        let (ours, ratio) = (median(ours), median(ours) / median(theirs));
        ensure!(
            ratio.is_finite(),
            "{what}: {ours} {unit} and a ratio of {ratio}"
        );
        let spread = ratios.fold((ratio, ratio), |(low, high), ratio| {
            (low.min(ratio), high.max(ratio))
        });
        Ok(Self {
            what,
            against,
            unit,
            ours,
            ratio,
            spread,
            goal,
        })
    }

    /// For each row, the run with the median ratio. The spread is that of the runs.
    pub(crate) fn medians(runs: &[Vec<Self>]) -> Vec<Self> {
        let median = |row: &Self| {
            let all = runs.iter().flatten();
            let mut same = Vec::from_iter(all.filter(|one| one.is_row(&row.what, &row.against)));
            same.sort_by(|a, b| a.ratio.total_cmp(&b.ratio));
            let middle = (*same.get(same.len() / 2)?).clone();
            let spread = match *same {
                [lowest, .., highest] => (lowest.ratio, highest.ratio),
                _ => middle.spread,
            };
            Some(Self { spread, ..middle })
        };
        runs.iter().take(1).flatten().filter_map(median).collect()
    }

    pub(crate) const fn has_reference(&self) -> bool {
        !self.against.is_empty()
    }

    /// Whether this is the row with these first two cells.
    pub(crate) fn is_row(&self, what: &str, against: &str) -> bool {
        self.what == what && self.against == against
    }

    /// Describes the change if the ratio is worse than `before` by more than the wider of both spreads.
    pub(crate) fn fall(&self, before: f64, (low, high): (f64, f64)) -> Option<String> {
        let loss = match self.goal {
            Goal::AtLeast(_) | Goal::More | Goal::Limit(_) => before - self.ratio,
            Goal::AtMost(_) | Goal::OursAtMost(_) | Goal::Less => self.ratio - before,
        };
        // The table has two decimals.
        let noise = (high - low).max(self.spread.1 - self.spread.0).max(0.01);
        let (what, against, ratio) = (&self.what, &self.against, self.ratio);
        (loss > noise).then(|| {
            format!("{what}, compared with {against}: {ratio:.2}, was {before:.2}; the spread is {noise:.2}")
        })
    }

    pub(crate) const fn has_goal(&self) -> bool {
        matches!(
            self.goal,
            Goal::AtLeast(_) | Goal::AtMost(_) | Goal::OursAtMost(_)
        )
    }

    pub(crate) fn is_met(&self) -> bool {
        match self.goal {
            Goal::AtLeast(ratio) => self.ratio >= ratio,
            Goal::More | Goal::Less | Goal::Limit(_) => true,
            Goal::AtMost(ratio) => self.ratio <= ratio,
            Goal::OursAtMost(figure) => self.ours <= figure,
        }
    }
}

fn median(values: &[f64]) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    let middle = values.len() / 2;
    let is_even = values.len().is_multiple_of(2);
    let middle = values.get(middle - usize::from(is_even && middle > 0)..=middle);
    middle.map_or(f64::NAN, |middle| {
        middle.iter().sum::<f64>() / middle.len() as f64
    })
}

/// The comparisons as a Markdown table.
pub(crate) fn print(comparisons: &[Comparison]) -> Table {
    print_without(comparisons, &[])
}

/// The same for a page, which shows only what was measured.
pub(crate) fn print_without_goals(comparisons: &[Comparison]) -> Table {
    print_without(comparisons, &["goal", ""])
}

/// The same without the columns that have these headers.
fn print_without(comparisons: &[Comparison], hidden: &[&str]) -> Table {
    const HEADERS: [&str; 7] = [
        "what",
        "compared with",
        "ratio",
        "spread",
        "goal",
        "",
        "ours",
    ];
    let shown = |cells: [String; 7]| {
        let cells = cells.into_iter().zip(HEADERS);
        Vec::from_iter(
            cells.filter_map(|(cell, header)| (!hidden.contains(&header)).then_some(cell)),
        )
    };
    let mut table = Table::new();
    table.load_style(presets::ASCII_MARKDOWN);
    table.set_header(shown(HEADERS.map(str::to_owned)));
    for comparison in comparisons {
        let (low, high) = comparison.spread;
        table.add_row(shown([
            comparison.what.clone(),
            comparison.against.clone(),
            match comparison.has_reference() {
                true => format!("{:.2}", comparison.ratio),
                false => String::new(),
            },
            format!("{low:.2} to {high:.2}"),
            comparison.goal.to_string(),
            if !comparison.has_goal() {
                ""
            } else if comparison.is_met() {
                "met"
            } else {
                "**missed**"
            }
            .to_owned(),
            format!(
                "{:.*} {}",
                usize::from(comparison.ours < 100.0) * 2,
                comparison.ours,
                comparison.unit
            ),
        ]));
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_median_is_the_middle() {
        assert_eq!(median(&[3.0, 1.0, 2.0]), 2.0);
        assert_eq!(median(&[4.0, 1.0, 2.0, 3.0]), 2.5);
        assert_eq!(median(&[7.0]), 7.0);
        assert!(median(&[]).is_nan());
    }

    #[test]
    fn each_row_comes_from_its_median_run() {
        let row = |what: &str, ours| {
            Comparison::new(
                what.to_owned(),
                "y".to_owned(),
                "",
                Goal::More,
                &[ours],
                &[1.0],
            )
            .unwrap()
        };
        let runs =
            [(9.0, 5.0), (1.0, 7.0), (2.0, 3.0)].map(|(a, b)| vec![row("a", a), row("b", b)]);
        let rows = Comparison::medians(&runs).into_iter();
        let rows = Vec::from_iter(rows.map(|row| (row.ours, row.spread)));
        assert_eq!(rows, [(2.0, (1.0, 9.0)), (5.0, (3.0, 7.0))]);
    }

    #[test]
    fn medians_are_compared_and_the_spread_is_kept() {
        let new = |goal, theirs| {
            let ours = [10.0, 30.0, 20.0];
            Comparison::new(
                "x".to_owned(),
                "y".to_owned(),
                "rows/s",
                goal,
                &ours,
                &[theirs; 3],
            )
        };
        let comparison = new(Goal::AtLeast(2.0), 10.0).unwrap();
        assert_eq!(
            (comparison.ours, comparison.ratio, comparison.spread),
            (20.0, 2.0, (1.0, 3.0))
        );
        assert!(comparison.is_met());
        assert!(!new(Goal::AtMost(1.9), 10.0).unwrap().is_met());
        assert!(new(Goal::AtMost(1.9), 0.0).is_err());
        assert!(new(Goal::OursAtMost(20.0), 0.5).unwrap().is_met());
        assert!(!new(Goal::OursAtMost(19.0), 10.0).unwrap().is_met());
        let page = print_without_goals(&[comparison]).to_string();
        assert!(page.contains("2.00") && !page.contains('≥') && !page.contains("met"));
    }
}
