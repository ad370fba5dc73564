//! The overview as a bar chart in SVG. The scale is logarithmic, and a bar to the right means that ours is faster.

use std::fmt::Write as _;

use crate::measure::{Comparison, Goal};
use crate::overview::Answer;

/// The position of the ratio 1, and the width of a doubling, in pixels.
const AXIS: f64 = 450.0;
const DOUBLING: f64 = 55.0;
const ROW_HEIGHT: u32 = 32;

pub(crate) fn svg(answers: &[Answer]) -> String {
    let (mut body, mut y) = (String::new(), 16);
    for answer in answers.iter().filter(|answer| !answer.bars.is_empty()) {
        y += ROW_HEIGHT;
        let _ = writeln!(
            body,
            r#"<text x="12" y="{y}" font-weight="bold">{}</text>"#,
            escape(answer.question)
        );
        y += 8;
        for row in &answer.bars {
            body.push_str(&bar(row, y));
            y += ROW_HEIGHT;
        }
    }
    let height = y + 12;
    format!(
        r##"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 750 {height}" font-family="sans-serif" font-size="13">
<rect width="750" height="{height}" fill="white"/>
<text x="{AXIS}" dx="-8" y="22" text-anchor="end">slower</text><text x="{AXIS}" dx="8" y="22">faster</text>
{body}<path d="M{AXIS} 10V{y}" stroke="#333"/>
</svg>
"##
    )
}

fn bar(row: &Comparison, y: u32) -> String {
    let speed = match row.goal {
        Goal::AtMost(_) | Goal::OursAtMost(_) | Goal::Less => 1.0 / row.ratio,
        _ => row.ratio,
    };
    let end = AXIS + speed.log2().clamp(-2.0, 4.5) * DOUBLING;
    let (colour, figure) = (
        if speed < 1.0 { "#c8641e" } else { "#2a6fb0" },
        end.max(AXIS) + 6.0,
    );
    let (what, against) = (escape(&row.what), escape(&row.against));
    format!(
        r##"<g transform="translate(0 {y})"><text x="12" y="13">{what}</text>
<text x="12" y="26" font-size="11" fill="#595959">vs. {against}</text>
<path d="M{AXIS} 16H{end:.0}" stroke="{colour}" stroke-width="18"/><text x="{figure:.0}" y="21">{speed:.2}×</text></g>
"##
    )
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('`', "")
}
