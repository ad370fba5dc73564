//! Aligns tables and fields within a width.

use super::wrap::{self, columns};

const GAP: usize = 2;
/// The last column is wrapped in its place if it has at least this width.
const MIN_WRAPPED: usize = 30;

/// Returns the lines of the header and those of the rows. The columns that don't fit become fields below each row.
pub(super) fn table(
    header: &[String],
    rows: &[Vec<String>],
    width: usize,
) -> (Vec<String>, Vec<String>) {
    let mut widths = Vec::from_iter(header.iter().map(|name| columns(name)));
    for row in rows {
        for (widest, cell) in widths.iter_mut().zip(row) {
            *widest = columns(cell).max(*widest);
        }
    }
    let (mut shown, mut used) = (0, 0);
    for &column in &widths {
        let is_last = shown + 1 == widths.len();
        if used
            + if is_last {
                column.min(MIN_WRAPPED)
            } else {
                column
            }
            > width
        {
            break;
        }
        (shown, used) = (shown + 1, used + column + GAP);
    }
    widths.truncate(shown);
    let mut lines = Vec::new();
    for row in rows {
        if shown == 0 && !lines.is_empty() {
            lines.push(String::new());
        }
        lines.extend(aligned(row, &widths, width));
        let others = header.iter().cloned().zip(row.iter().cloned()).skip(shown);
        let others = Vec::from_iter(others.filter(|(_, value)| !matches!(&**value, "" | "-")));
        lines.extend(fields(&others, if shown == 0 { "" } else { "  " }, width));
    }
    let titles = Vec::from_iter(header.iter().map(|name| name.to_uppercase()));
    (aligned(&titles, &widths, width), lines)
}

pub(super) fn fields(fields: &[(String, String)], margin: &str, width: usize) -> Vec<String> {
    let widest = fields.iter().map(|(name, _)| columns(name)).max();
    let widths = [margin.len() + widest.unwrap_or_default() + 1, 0];
    let lines = fields.iter().flat_map(|(name, value)| {
        aligned(&[format!("{margin}{name}:"), value.clone()], &widths, width)
    });
    lines.collect()
}

/// Pads the cells that have a width, and wraps the last of them.
fn aligned(cells: &[String], widths: &[usize], width: usize) -> Vec<String> {
    let (mut line, mut indent) = (String::new(), 0);
    for (cell, column) in cells.iter().zip(widths) {
        indent = columns(&line);
        line += cell;
        line += &" ".repeat((column + GAP).saturating_sub(columns(cell)));
    }
    match widths {
        [] => Vec::new(),
        _ => wrap::prose(line.trim_end(), indent, width),
    }
}
