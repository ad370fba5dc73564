//! Aligns tables and fields.

use unicode_width::UnicodeWidthStr;

const GAP: usize = 2;

/// Returns the header and the lines of the rows. The columns that don't fit `width` become fields below each row, but
/// the first one always stays.
pub(super) fn table(
    header: &[String],
    rows: &[Vec<String>],
    width: usize,
) -> (String, Vec<String>) {
    let mut widths = Vec::from_iter(header.iter().map(|name| name.width()));
    for row in rows {
        for (widest, cell) in widths.iter_mut().zip(row) {
            *widest = cell.width().max(*widest);
        }
    }
    while widths.len() > 1 && widths.iter().sum::<usize>() + GAP * (widths.len() - 1) > width {
        widths.pop();
    }
    let mut lines = Vec::new();
    for row in rows {
        lines.push(aligned(row, &widths));
        let cells = header.iter().cloned().zip(row.iter().cloned());
        let others = cells.skip(widths.len());
        let others = Vec::from_iter(others.filter(|(_, value)| !matches!(&**value, "" | "-")));
        lines.extend(fields(&others, "  "));
    }
    let titles = Vec::from_iter(header.iter().map(|name| name.to_uppercase()));
    (aligned(&titles, &widths), lines)
}

pub(super) fn fields(fields: &[(String, String)], margin: &str) -> Vec<String> {
    let widest = fields.iter().map(|(name, _)| name.width()).max();
    let widths = [margin.len() + widest.unwrap_or_default() + 1, 0];
    let lines = fields
        .iter()
        .map(|(name, value)| aligned(&[format!("{margin}{name}:"), value.clone()], &widths));
    lines.collect()
}

/// Pads the cells that have a width, and leaves out the others.
fn aligned(cells: &[String], widths: &[usize]) -> String {
    let mut line = String::new();
    for (cell, column) in cells.iter().zip(widths) {
        line += cell;
        line += &" ".repeat((column + GAP).saturating_sub(cell.width()));
    }
    line.trim_end().to_owned()
}
