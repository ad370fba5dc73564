//! `rate_limit = "10/s"`.

use crate::attribute::{Argument, parse_duration};
use crate::diagnostics::Diagnostics;

pub(super) const REMEDY: &str = "write the requests per `s`, `m`, `h` or `d`, such as `rate_limit = \"10/s\"` or `\"300/5m\"`, or remove it for no limit";

/// The microseconds between two requests.
pub(super) fn read(argument: &Argument, diagnostics: &Diagnostics) -> Option<i64> {
    let text = argument.string(diagnostics)?;
    spacing(&text.value())
        .map_err(|message| argument.error(&text, message, diagnostics))
        .ok()
}

fn spacing(text: &str) -> Result<i64, String> {
    let (requests, micros) =
        parse(text).ok_or_else(|| format!("invalid rate `{text}`; {REMEDY}"))?;
    // Rounding up never exceeds the rate.
    match i64::try_from(micros.div_ceil(requests)) {
        Ok(spacing @ ..=86_400_000_000) if micros / requests >= 100 => Ok(spacing),
        _ => Err(format!(
            "`rate_limit` must be between `1/d` and `10000/s`, got `{text}`"
        )),
    }
}

fn parse(text: &str) -> Option<(u128, u128)> {
    let (requests, period) = text.split_once('/')?;
    let period = match period.starts_with(char::is_alphabetic) {
        true => parse_duration(&format!("1{period}")),
        false => parse_duration(period),
    };
    Some((
        requests.parse().ok().filter(|&n| n > 0)?,
        period?.as_micros(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_spacing_is_the_shortest_that_keeps_the_rate() {
        for (period, seconds) in [("s", 1), ("5m", 300), ("h", 3_600), ("d", 86_400)] {
            for requests in 1..=10_000 {
                let spacing = spacing(&format!("{requests}/{period}")).unwrap();
                assert!((0..requests).contains(&(spacing * requests - seconds * 1_000_000)));
            }
        }
    }

    #[test]
    fn other_texts_are_refused() {
        for text in " 10 10/ /s 0/s -1/s 0.5/s 1/0s 1/sec 1/é 1/s/s 10001/s 1/2d".split(' ') {
            assert!(spacing(text).is_err(), "{text}");
        }
    }
}
