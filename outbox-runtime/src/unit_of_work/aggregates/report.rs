use std::collections::BTreeMap;
use std::fmt;

const MAX_IDS: usize = 100;
/// A hand-written decoder can have another text for each row.
const MAX_CAUSES: usize = 100;

/// The result of [`Outbox::check_aggregates`](crate::Outbox::check_aggregates). It contains ids, but no other stored values.
///
/// It displays a summary, and each cause with its count and its ids:
///
/// ```text
/// Order: 3 of 100000 stored aggregates failed the check
/// - the rule failed: a paid order needs an address
///   count: 3; first ids: 17, 4711, 80412
/// ```
#[derive(Debug, Clone, Default)]
#[must_use = "failed aggregates are no error; call `is_ok`"]
pub struct AggregateReport {
    /// The type, and the tenant if the check can't see all rows.
    pub(super) subject: String,
    pub(super) checked: u64,
    causes: BTreeMap<String, (u64, Vec<String>)>,
}

impl AggregateReport {
    /// Whether each checked aggregate was loaded and has passed the rule.
    pub fn is_ok(&self) -> bool {
        self.causes.is_empty()
    }

    /// Number of checked aggregates, including the failed ones.
    pub const fn checked(&self) -> u64 {
        self.checked
    }

    /// Each cause, with the number of its aggregates and their first 100 ids. An id that can't be decoded is left out.
    ///
    /// The texts can change between versions. After 100 causes, all new ones count as "other causes".
    pub fn causes(&self) -> impl Iterator<Item = (&str, u64, &[String])> {
        self.causes
            .iter()
            .map(|(cause, (count, ids))| (&**cause, *count, &**ids))
    }

    pub(super) fn add(&mut self, mut cause: String, count: u64, id: Option<String>) {
        if self.causes.len() >= MAX_CAUSES && !self.causes.contains_key(&cause) {
            "other causes".clone_into(&mut cause);
        }
        let (sum, ids) = self.causes.entry(cause).or_default();
        *sum += count;
        ids.extend(id.filter(|_| ids.len() < MAX_IDS));
    }
}

impl fmt::Display for AggregateReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let failed: u64 = self.causes().map(|(_, count, _)| count).sum();
        let (subject, checked) = (&self.subject, self.checked);
        write!(
            f,
            "{subject}: {failed} of {checked} stored aggregates failed the check"
        )?;
        for (cause, count, ids) in self.causes() {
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
