//! Whether a handler may share its commits, and why not. It has no I/O.

/// The connections of reader and committer, and one for all other tasks.
const SPARE_CONNECTIONS: usize = 3;
/// A backlog has this number of lanes for each permit. With fewer, transactions side by side need fewer round trips.
pub(super) const BACKLOG_LANES: usize = 3;
/// The lowest `concurrency` that leaves two slots to each of several consumers.
const ENOUGH_CONCURRENCY: usize = 3;

/// The facts of a running consumer that decide.
#[derive(Debug, Clone, Copy)]
pub(super) struct Settings {
    pub(super) combines_writes: bool,
    pub(super) has_test_broker: bool,
    pub(super) has_tenant_setting: bool,
    pub(super) batch: Option<usize>,
    pub(super) concurrency: usize,
    /// The number of handlers of one consumer that run at the same time.
    pub(super) slots: usize,
    pub(super) prefetch: usize,
    pub(super) pool: usize,
}

/// Why a handler shares no commits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub(super) enum Obstacle {
    #[error("this database needs a statement for each change; `grouped` saves commits")]
    Database,
    #[error("the test kit has no backlog")]
    TestKit,
    #[error("`grouped` and slices have batches instead")]
    Batches,
    #[error("each message waits for its external call")]
    ExternalCall,
    #[error("each step locks its saga")]
    Saga,
    #[cfg_attr(not(feature = "sequences"), allow(dead_code))]
    #[error("`sequence` and `expires_after` are checked in a transaction")]
    Sequence,
    #[error("each transaction needs the database setting of its tenant")]
    TenantSetting,
    #[error("the option `batch({0})` is set; remove it to share commits")]
    BatchOption(usize),
    #[error(
        "`prefetch` is {0}, but a backlog begins at {BACKLOG_LANES} times `concurrency`; raise it to at least {1}"
    )]
    Prefetch(usize, usize),
    /// A program can rely on each handler seeing what the one before it has saved.
    #[error(
        "with a `concurrency` of {0}, each consumer handles one message after another; a `concurrency` of \
         {ENOUGH_CONCURRENCY} with a pool of {pool} connections shares commits",
        pool = ENOUGH_CONCURRENCY + SPARE_CONNECTIONS
    )]
    OneSlot(usize),
    #[error(
        "a `concurrency` of {0} needs a pool of {2} connections, but it has {1}; raise `max_connections` to {2}, or \
         lower `concurrency`"
    )]
    Pool(usize, usize, usize),
}

/// The first obstacle. `own` is that of the handler's attribute, so a setting is only named if a change of it can help.
pub(super) fn decide(settings: Settings, own: Option<Obstacle>) -> Option<Obstacle> {
    let (concurrency, prefetch) = (settings.concurrency, settings.prefetch);
    let lanes = concurrency.saturating_mul(BACKLOG_LANES);
    let pool = concurrency.saturating_add(SPARE_CONNECTIONS);
    let lacks_prefetch =
        prefetch < lanes && (settings.slots > 1 || concurrency >= ENOUGH_CONCURRENCY);
    let all = [
        (!settings.combines_writes).then_some(Obstacle::Database),
        settings.has_test_broker.then_some(Obstacle::TestKit),
        own,
        settings
            .has_tenant_setting
            .then_some(Obstacle::TenantSetting),
        settings.batch.map(Obstacle::BatchOption),
        lacks_prefetch.then_some(Obstacle::Prefetch(prefetch, lanes)),
        (settings.slots <= 1).then_some(Obstacle::OneSlot(concurrency)),
        (settings.pool < pool).then_some(Obstacle::Pool(concurrency, settings.pool, pool)),
    ];
    all.into_iter().flatten().next()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inbox::limits::AllSlots;

    fn settings(consumers: usize, concurrency: usize, prefetch: usize, pool: usize) -> Settings {
        let sizes = (concurrency.min(prefetch), pool);
        let slots = AllSlots::new(
            &["a", "b"][..consumers],
            [].into_iter(),
            sizes,
            Default::default(),
        );
        Settings {
            combines_writes: true,
            has_test_broker: false,
            has_tenant_setting: false,
            batch: None,
            concurrency,
            slots: slots.for_each_consumer(),
            prefetch,
            pool,
        }
    }

    #[test]
    fn the_named_values_lead_to_sharing() {
        let follow = |consumers, mut concurrency, mut prefetch, mut pool| {
            let mut seen = Vec::new();
            while let Some(obstacle) =
                decide(settings(consumers, concurrency, prefetch, pool), None)
            {
                assert!(!seen.contains(&obstacle), "{seen:?}");
                seen.push(obstacle);
                match obstacle {
                    Obstacle::Prefetch(_, enough) => prefetch = enough,
                    Obstacle::OneSlot(_) => (concurrency, pool) = (3, 6),
                    Obstacle::Pool(.., enough) => pool = enough,
                    other => panic!("{other}"),
                }
            }
            assert!(settings(consumers, concurrency, prefetch, pool).slots > 1);
        };
        for (concurrency, pool) in (1..20).flat_map(|one| (1..25).map(move |other| (one, other))) {
            for prefetch in [1, 2, 5, 256] {
                follow(1, concurrency, prefetch, pool);
                follow(2, concurrency, prefetch, pool);
            }
        }
    }

    #[test]
    fn a_setting_is_named_only_if_its_change_can_help() {
        let small = settings(1, 8, 256, 10);
        assert_eq!(decide(small, None), Some(Obstacle::Pool(8, 10, 11)));
        assert_eq!(decide(small, Some(Obstacle::Saga)), Some(Obstacle::Saga));
        let other_database = Settings {
            combines_writes: false,
            ..small
        };
        assert_eq!(decide(other_database, None), Some(Obstacle::Database));
    }
}
