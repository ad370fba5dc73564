//! Decides which ages a pass applies. It has no I/O.

use super::options::Retention;
use crate::store::RetentionRow;

/// What the retention of a process means for its service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ages {
    /// The app has said nothing, so it follows the stored retention.
    Default,
    /// The app has declared it, and a longer one has precedence.
    Declared,
    /// That of a `Cleaner` or a purge, which often does the work for apps with `keep_everything`.
    Own,
}

impl Ages {
    /// Returns the retention to apply, and a warning. `stored` has each row, and whether an instance renews it.
    pub(super) fn decide(
        self,
        own: &Retention,
        stored: &[(RetentionRow, bool)],
    ) -> (Retention, Option<String>) {
        let rows = || stored.iter().map(|one| &one.0);
        let Some(service) = Retention::longest(rows()) else {
            return (own.clone(), None);
        };
        let with_own = |rows: Vec<&RetentionRow>| {
            let own = own.rows();
            Retention::longest(own.iter().chain(rows)).unwrap_or_default()
        };
        match self {
            Self::Default => {
                let warning = stored.iter().all(|one| !one.1).then(|| {
                    "no instance declares the stored retention any more, and it stays; to change it, call \
                     `App::retention`".to_owned()
                });
                (service, warning)
            }
            Self::Declared => {
                let longest = with_own(rows().collect());
                let differs = longest.keeps_longer_than(own)
                    || longest.long_lifetime().is_some() && longest.inbox_of != own.inbox_of;
                let warning = differs.then(|| format!(
                    "another instance has declared a longer retention, so the service keeps {longest}; that ends 7 \
                     days after its last instance has stopped, and `outbox purge` removes rows sooner"
                ));
                (longest, warning)
            }
            Self::Own => {
                let warning = service.keeps_longer_than(own).then(|| format!(
                    "this cleaner removes rows that the retention of the service keeps: {service}; use the same \
                     ages, unless that is intended"
                ));
                let of_consumers = rows().filter(|row| !row.consumer.is_empty());
                let mut retention = with_own(of_consumers.collect());
                retention.keeps_contents =
                    own.keeps_contents || service.keeps_contents || service.dead_letters.is_some();
                (retention, warning)
            }
        }
    }
}
