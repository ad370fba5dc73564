//! When a schedule ticks. It has no I/O. Times are Unix seconds.

use std::fmt;

use croner::parser::{CronParser, FixedTimeRule};
use jiff::tz::{TimeZone, TimeZoneDatabase};
use jiff::{Timestamp, ZonedDateTime};
use time::{OffsetDateTime, UtcOffset};

const MAX_BYTES: usize = 200;
/// Missed ticks are counted up to this number.
const MAX_COUNTED: u64 = 1_000;
/// The name of each field, its number of values, and these values.
const FIELDS: [(&str, u32, &str); 5] = [
    ("minute", 60, "0 to 59"),
    ("hour", 24, "0 to 23"),
    ("day", 31, "1 to 31 or `L`"),
    ("month", 12, "1 to 12 or `JAN` to `DEC`"),
    ("weekday", 7, "0 to 7 or `SUN` to `SAT`"),
];

/// A cron expression with its time zone.
///
/// The fields are minute, hour, day of the month, month and weekday. `@hourly`, `@daily`, `@weekly`, `@monthly` and
/// `@yearly` work too.
///
/// | expression | the hour that daylight saving time skips | the hour that it repeats |
/// |---|---|---|
/// | with fixed times, such as `30 2 * * *` | one tick, at the end of the gap | one tick, in the first pass |
/// | with `*` or a step in the minute or the hour | no ticks | ticks in both passes |
///
/// ```
/// use outbox_runtime::recurring::{Cron, Missed};
///
/// let nightly = Cron::new("30 2 * * *", "Europe/Berlin")?;
/// let cleanup = Cron::new("*/15 * * * *", "UTC")?.missed(Missed::Latest);
/// assert!(Cron::new("0 0 30 2 *", "UTC").is_err());
/// # Ok::<(), outbox_runtime::recurring::CronError>(())
/// ```
#[derive(Clone)]
pub struct Cron {
    pub(crate) expression: String,
    pub(crate) time_zone: String,
    pub(crate) missed: Missed,
    pattern: Box<croner::Cron>,
    zone: TimeZone,
}

/// What happens if several ticks of a schedule are due, because no instance has run.
///
/// [`Cron`] has an example.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Missed {
    /// Only the newest one is raised, for a job that does all outstanding work. A metric counts the others.
    Latest,
    /// Each one is raised, in order.
    #[default]
    All,
}

/// An invalid [`Cron`].
///
/// ```
/// use outbox_runtime::recurring::{Cron, CronError};
///
/// assert!(matches!(Cron::new("@daily", "Berlin"), Err(CronError::TimeZone { .. })));
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CronError {
    /// The expression is invalid, never ticks, or does not mean what it seems to.
    #[error("invalid cron expression {expression:?}: {reason}")]
    #[non_exhaustive]
    Expression {
        /// Up to 200 characters of it.
        expression: String,
        /// The problem and its remedy.
        reason: String,
    },
    /// The time zone is unknown.
    #[error("unknown time zone {name:?}; use an IANA name, such as `Europe/Berlin` or `UTC`")]
    #[non_exhaustive]
    TimeZone {
        /// Up to 200 characters of it.
        name: String,
    },
}

/// The ticks of a schedule that are due.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct DueTicks {
    pub(crate) ticks: Vec<i64>,
    pub(crate) skipped: u64,
    pub(crate) next: i64,
}

impl Cron {
    /// Creates a schedule from an expression of up to 200 bytes and the IANA name of a time zone.
    ///
    /// # Errors
    /// [`CronError`] if one is invalid, or if the expression never ticks.
    pub fn new(expression: &str, time_zone: &str) -> Result<Self, CronError> {
        let invalid = |reason: String| CronError::Expression {
            expression: expression.chars().take(MAX_BYTES).collect(),
            reason,
        };
        let fields: Vec<_> = expression.split_whitespace().collect();
        if expression.len() > MAX_BYTES {
            return Err(invalid(format!("it must have at most {MAX_BYTES} bytes")));
        }
        check_fields(&fields).map_err(invalid)?;
        let expression = fields.join(" ");
        let pattern = parse(&expression).ok_or_else(|| invalid(explain(&fields)))?;
        // The zones of the operating system could differ between instances.
        let zone = TimeZoneDatabase::bundled().get(time_zone.trim()).ok();
        let zone = zone
            .filter(|zone| !zone.is_unknown())
            .ok_or_else(|| CronError::TimeZone {
                name: time_zone.chars().take(MAX_BYTES).collect(),
            })?;
        let cron = Self {
            expression,
            time_zone: zone.iana_name().unwrap_or(time_zone).to_owned(),
            missed: Missed::default(),
            pattern: Box::new(pattern),
            zone,
        };
        match cron.after(0) {
            Some(_) => Ok(cron),
            None => Err(invalid(
                "it never ticks; check the day and the month".to_owned(),
            )),
        }
    }

    /// Sets the rule for missed ticks. Default: [`Missed::All`].
    #[must_use]
    pub const fn missed(mut self, missed: Missed) -> Self {
        self.missed = missed;
        self
    }

    /// The first tick after a time, in UTC. Returns `None` after the year 4999.
    pub fn next_after(&self, time: OffsetDateTime) -> Option<OffsetDateTime> {
        OffsetDateTime::from_unix_timestamp(self.after(time.unix_timestamp())?).ok()
    }

    /// The time of a tick in the schedule's zone.
    ///
    /// In Greenland, the hour that daylight saving time skips ends at midnight. A tick from that hour keeps the former
    /// offset, so that it stays on its day.
    pub(crate) fn local_time(&self, tick: OffsetDateTime) -> Option<OffsetDateTime> {
        let with_offset_at = |second| {
            let offset = self.zone.to_offset(Timestamp::from_second(second).ok()?);
            tick.checked_to_offset(UtcOffset::from_whole_seconds(offset.seconds()).ok()?)
        };
        let second = tick.unix_timestamp();
        let (local, former) = (with_offset_at(second)?, with_offset_at(second - 1)?);
        let is_in_expression = || {
            let without_gaps = Self {
                zone: TimeZone::UTC,
                ..self.clone()
            };
            let shown = local.replace_offset(UtcOffset::UTC).unix_timestamp();
            without_gaps.at_or_before(shown) == Some(shown)
        };
        let is_moved = former.date() < local.date() && !is_in_expression();
        Some(if is_moved { former } else { local })
    }

    fn after(&self, second: i64) -> Option<i64> {
        let next = self
            .pattern
            .find_next_occurrence(&self.local(second)?, false);
        Some(next.ok()?.timestamp().as_second()).filter(|&next| next > second)
    }

    fn at_or_before(&self, second: i64) -> Option<i64> {
        let last = self
            .pattern
            .find_previous_occurrence(&self.local(second)?, true);
        Some(last.ok()?.timestamp().as_second()).filter(|&last| last <= second)
    }

    fn local(&self, second: i64) -> Option<ZonedDateTime> {
        Some(
            Timestamp::from_second(second)
                .ok()?
                .to_zoned_datetime(self.zone.clone()),
        )
    }

    /// Up to `most` ticks from the planned one until `now`. All follow `last`, so that none is raised twice.
    pub(crate) fn due(
        &self,
        planned: i64,
        last: Option<i64>,
        now: i64,
        most: usize,
    ) -> Option<DueTicks> {
        let next = match last {
            Some(last) if last >= planned => self.after(last)?,
            _ => planned,
        };
        let mut due = DueTicks {
            next,
            ..DueTicks::default()
        };
        while due.next <= now && (self.missed == Missed::Latest || due.ticks.len() < most) {
            let mut tick = due.next;
            if self.missed == Missed::Latest && due.ticks.pop().is_some() {
                due.skipped += 1;
                if due.skipped >= MAX_COUNTED {
                    tick = tick.max(self.at_or_before(now)?);
                }
            }
            due.ticks.push(tick);
            due.next = self.after(tick)?;
        }
        Some(due)
    }
}

fn parse(expression: &str) -> Option<croner::Cron> {
    // By default, `30 2,14 * * *` would lose a tick in spring, and have one twice in autumn.
    let parser = CronParser::builder().fixed_time_rule(FixedTimeRule::NoWildcard);
    parser.build().parse(expression).ok()
}

/// Names the invalid field, which the parser's error does not.
fn explain(fields: &[&str]) -> String {
    let is_invalid = |&(index, field): &(usize, &&str)| {
        let alone = (0..FIELDS.len()).map(|other| if other == index { *field } else { "*" });
        parse(&Vec::from_iter(alone).join(" ")).is_none()
    };
    let found = fields
        .iter()
        .enumerate()
        .find(is_invalid)
        .filter(|_| fields.len() > 1);
    match found.and_then(|(index, field)| Some((FIELDS.get(index)?, field))) {
        Some(((name, _, values), field)) => format!(
            "the {name} must be {values}, `*`, a list (`1,5`), a rising range (`1-5`) or a step (`*/5`), got {field:?}"
        ),
        None => "write five fields, or `@hourly`, `@daily`, `@weekly`, `@monthly` or `@yearly`"
            .to_owned(),
    }
}

/// Refuses what the parser accepts with a surprising meaning.
fn check_fields(fields: &[&str]) -> Result<(), String> {
    let [.., day, _, weekday] = match <[&str; 5]>::try_from(fields) {
        Ok(fields) => fields,
        Err(_) if matches!(fields, [name] if name.starts_with('@')) => return Ok(()),
        Err(_) => {
            let count = fields.len();
            return Err(format!(
                "it must have five fields (minute, hour, day, month, weekday), got {count}"
            ));
        }
    };
    for (field, (name, values, _)) in fields.iter().zip(FIELDS) {
        let mut steps = field
            .split(',')
            .filter_map(|part| part.split_once('/')?.1.parse::<u32>().ok());
        if let Some(step) = steps.find(|&step| step > values) {
            return Err(format!(
                "the step of the {name} must be at most {values}, got {step}; a step does not continue in the next field"
            ));
        }
    }
    let is_any = |field| matches!(field, "*" | "?");
    if !is_any(day) && !is_any(weekday) && !weekday.starts_with('+') {
        return Err(format!(
            "it would tick if the day or the weekday matches; write `+{}` to require both, or use two schedules",
            weekday.escape_debug()
        ));
    }
    Ok(())
}

impl fmt::Debug for Cron {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Cron")
            .field("expression", &self.expression)
            .field("time_zone", &self.time_zone)
            .field("missed", &self.missed)
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2027-01-01 00:00 UTC.
    const START: i64 = 1_798_761_600;
    const DAY: i64 = 86_400;

    fn year(expression: &str, zone: &str) -> Vec<i64> {
        let cron = Cron::new(expression, zone).unwrap();
        let first = cron.after(START - 1).unwrap();
        cron.due(first, None, START + 365 * DAY - 1, usize::MAX)
            .unwrap()
            .ticks
    }

    #[test]
    fn daylight_saving_time_neither_drops_nor_repeats_a_fixed_time() {
        for zone in [
            "Europe/Berlin",
            "America/New_York",
            "Australia/Lord_Howe",
            "America/Santiago",
        ] {
            for (expression, ticks) in [
                ("30 2 * * *", 365),
                ("0 0 * * *", 365),
                ("30 1,14 * * *", 730),
                ("15 2,14 * * *", 730),
            ] {
                assert_eq!(year(expression, zone).len(), ticks, "{expression} {zone}");
            }
        }
        let hourly = year("30 * * * *", "Europe/Berlin");
        assert_eq!(
            hourly,
            Vec::from_iter((0..365 * 24).map(|hour| START + hour * 3_600 + 1_800))
        );
    }

    #[test]
    fn any_downtimes_give_each_tick_once_or_the_latest() {
        let mut random = fastrand::Rng::with_seed(1);
        for expression in ["30 2 * * *", "*/20 1-3 * * *", "0 8 L * *"] {
            let expected = year(expression, "Europe/Berlin");
            let all = Cron::new(expression, "Europe/Berlin").unwrap();
            let latest = all.clone().missed(Missed::Latest);
            let (mut raised, mut next, mut now) = (Vec::new(), expected[0], START);
            while now < START + 200 * DAY {
                now += random.i64(0..=DAY * random.clone().choice([1, 1, 1, 150]).unwrap());
                let newest = latest.due(next, raised.last().copied(), now, 1).unwrap();
                let due = all
                    .due(next, raised.last().copied(), now, usize::MAX)
                    .unwrap();
                assert_eq!(
                    (newest.ticks.last(), newest.next),
                    (due.ticks.last(), due.next)
                );
                assert_eq!(
                    newest.skipped,
                    due.ticks.len().saturating_sub(1).min(1_000) as u64
                );
                raised.extend(due.ticks);
                // A concurrent change of the schedule can store an outdated time.
                next = if random.bool() { due.next } else { next };
            }
            assert_eq!(raised, expected[..raised.len()], "{expression}");
        }
    }

    #[test]
    fn a_mistake_names_its_cause() {
        for (expression, cause) in [
            ("", "five fields"),
            ("0 0 2 * * *", "got 6"),
            ("0 0 30 2 *", "never ticks"),
            ("0 0 31 4,6 *", "never ticks"),
            ("*/90 * * * *", "at most 60, got 90"),
            ("0 */48 * * *", "at most 24, got 48"),
            ("0 0 13 * FRI", "`+FRI`"),
            ("60 * * * *", "the minute must be 0 to 59"),
            ("0 22-2 * * *", "the hour must be"),
            ("0 0 * * MONDAY", "`SUN` to `SAT`"),
            ("*/0 * * * *", "the minute"),
            ("@reboot", "`@daily`"),
            ("@nightly", "`@daily`"),
        ] {
            let error = Cron::new(expression, "UTC").unwrap_err().to_string();
            assert!(error.contains(cause), "{error}");
        }
        for zone in ["", "Berlin", "+01:00", "Etc/Unknown"] {
            assert!(Cron::new("@daily", zone).is_err(), "{zone}");
        }
        let typed = Cron::new(" 0\u{a0}0  13 * +fri\r\n", " europe/berlin ").unwrap();
        assert_eq!(
            (&*typed.expression, &*typed.time_zone),
            ("0 0 13 * +fri", "Europe/Berlin")
        );
    }

    #[test]
    fn no_text_makes_the_parser_panic() {
        let parts = [
            "*",
            "/",
            "-",
            ",",
            "L",
            "W",
            "#",
            "+",
            "?",
            "0",
            "7",
            "31",
            "255",
            "99999999999",
            "MON",
            "é",
            "@",
        ];
        let mut random = fastrand::Rng::with_seed(1);
        let mut valid = 0;
        for _ in 0..3_000 {
            let mut fields = ["*"; 5].map(str::to_owned);
            let text = (0..random.usize(1..5))
                .filter_map(|_| random.choice(parts))
                .collect();
            fields[random.usize(0..5)] = text;
            if let Ok(cron) = Cron::new(&fields.join(" "), "UTC") {
                assert!(cron.after(START).is_some(), "{cron:?}");
                valid += 1;
            }
        }
        assert!(valid > 0);
    }
}
