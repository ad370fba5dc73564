use std::collections::BTreeMap;
use std::fmt;

const MAX_IDS: usize = 100;
/// A hand-written decoder can have another text for each row.
const MAX_CAUSES: usize = 100;

/// The result of [`Outbox::check_stored`](crate::Outbox::check_stored). It contains ids, but no other stored values.
///
/// It displays a summary for each type of aggregate and each table, and each cause with its count and its ids:
///
/// ```text
/// Order: 3 of 100000 stored aggregates failed the check
/// - the rule failed: a paid order needs an address
///   count: 3; first ids: 17, 4711, 80412
/// inbox_saga: 0 of 250 running sagas failed the check
/// ```
#[derive(Debug, Clone, Default)]
#[must_use = "failed rows are no error; call `is_ok`"]
pub struct CheckReport {
    pub(crate) sections: Vec<Section>,
}

/// The result of [`Outbox::check_aggregates`](crate::Outbox::check_aggregates): a report on one type.
pub type AggregateReport = CheckReport;

/// The result for one type of aggregate, or one table of the runtime.
#[derive(Debug, Clone)]
pub(crate) struct Section {
    /// The type or the table, and the tenant if the check can't see all rows.
    pub(super) subject: String,
    /// What it counts, such as "running sagas".
    rows: &'static str,
    pub(crate) checked: u64,
    causes: BTreeMap<String, (u64, Vec<String>)>,
}

impl CheckReport {
    /// Whether everything was checked, and has passed.
    pub fn is_ok(&self) -> bool {
        self.causes().next().is_none()
    }

    /// Number of checked aggregates, sagas and events, including the failed ones.
    pub fn checked(&self) -> u64 {
        self.sections.iter().map(|section| section.checked).sum()
    }

    /// Each cause, with the number of its rows and their first 100 ids. An id that can't be decoded is left out. The
    /// number is 0 for the reason why a type was not checked.
    ///
    /// The texts can change between versions. After 100 causes of a type or a table, all new ones count as "other causes".
    pub fn causes(&self) -> impl Iterator<Item = (&str, u64, &[String])> {
        let all = self.sections.iter().flat_map(|section| &section.causes);
        all.map(|(cause, (count, ids))| (&**cause, *count, &**ids))
    }
}

impl Section {
    pub(crate) fn new(subject: &str, rows: &'static str) -> Self {
        Self {
            subject: subject.to_owned(),
            rows,
            checked: 0,
            causes: BTreeMap::new(),
        }
    }

    pub(crate) fn unchecked(subject: &str, reason: String) -> Self {
        let mut section = Self::new(subject, "");
        section.add(reason, 0, None);
        section
    }

    pub(crate) fn add(&mut self, mut cause: String, count: u64, id: Option<String>) {
        if self.causes.len() >= MAX_CAUSES && !self.causes.contains_key(&cause) {
            "other causes".clone_into(&mut cause);
        }
        let (sum, ids) = self.causes.entry(cause).or_default();
        *sum += count;
        ids.extend(id.filter(|_| ids.len() < MAX_IDS));
    }
}

impl fmt::Display for CheckReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sections = Vec::from_iter(self.sections.iter().map(Section::to_string));
        f.write_str(&sections.join("\n"))
    }
}

impl fmt::Display for Section {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let failed: u64 = self.causes.values().map(|(count, _)| count).sum();
        let (subject, checked, rows) = (&self.subject, self.checked, self.rows);
        if let (0, Some(reason)) = (failed, self.causes.keys().next()) {
            return write!(f, "{subject}: not checked\n- {reason}");
        }
        write!(
            f,
            "{subject}: {failed} of {checked} {rows} failed the check"
        )?;
        for (cause, (count, ids)) in &self.causes {
            let label = if ids.is_empty() { "" } else { "; first ids: " };
            let ids = ids.join(", ");
            write!(
                f,
                "\n- {cause}\n  count: {count}{label}{}",
                ids.escape_debug()
            )?;
        }
        Ok(())
    }
}
