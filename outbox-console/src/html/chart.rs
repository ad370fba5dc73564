//! A line chart as inline SVG. Its labels are HTML, so they keep their size on a phone.

use std::time::Duration;

use maud::{Html, html};
use outbox_runtime::inspect::{ActivityPoint, text};
use time::OffsetDateTime;

pub(crate) const WINDOWS: [(&str, Duration); 4] = [
    ("15m", Duration::from_mins(15)),
    ("1h", Duration::from_hours(1)),
    ("6h", Duration::from_hours(6)),
    ("24h", Duration::from_hours(24)),
];
pub(crate) const POINTS: u32 = 60;
const HEIGHT: f64 = 100.0;

pub(crate) fn delay_chart(
    title: &str,
    activity: &[ActivityPoint],
    delay: impl Fn(&ActivityPoint) -> Option<Duration>,
) -> Html {
    let format = |seconds| text::duration(Duration::try_from_secs_f64(seconds).unwrap_or_default());
    chart(
        title,
        activity,
        |point| delay(point).unwrap_or_default().as_secs_f64(),
        format,
    )
}

/// `format` labels a value.
pub(crate) fn chart(
    title: &str,
    activity: &[ActivityPoint],
    value: impl Fn(&ActivityPoint) -> f64,
    format: impl Fn(f64) -> String,
) -> Html {
    let points = Vec::from_iter(activity.iter().map(|point| (point.at, value(point))));
    let highest = points.iter().map(|(_, value)| *value).fold(0.0, f64::max);
    let width = points.len().saturating_sub(1).max(1);
    let corner = |(x, (_, value)): (usize, &(_, f64))| {
        format!("{x},{:.1} ", HEIGHT - value / highest.max(1e-9) * HEIGHT)
    };
    let line: String = points.iter().enumerate().map(corner).collect();
    let clock = |point: Option<&(OffsetDateTime, f64)>| {
        point.map(|(at, _)| format!("{:02}:{:02}", at.hour(), at.minute()))
    };
    html! {
        figure.chart {
            figcaption { (title) span.muted { "highest " (format(highest)) } }
            svg viewBox={ "0 0 " (width) " " (HEIGHT) } preserveAspectRatio="none" role="img"
                aria-label={ (title) ", highest " (format(highest)) } {
                polygon points={ "0," (HEIGHT) " " (line) (width) "," (HEIGHT) } {}
                polyline points=(line) {}
                @for (x, (at, value)) in points.iter().enumerate() {
                    rect x=(x as f64 - 0.5) width="1" height=(HEIGHT) {
                        title { (text::time(*at)) ": " (format(*value)) }
                    }
                }
            }
            div.axis {
                span { (clock(points.first()).unwrap_or_default()) }
                span { (clock(points.last()).unwrap_or_default()) " UTC" }
            }
        }
    }
}
