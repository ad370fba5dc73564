use outbox_runtime::Outbox;
use outbox_test_support::eventually;
use sqlx::{Executor, Postgres, Transaction};

use crate::Fixture;

/// Makes one statement hang in its `count(*)`. A lock on its table would also stop the statements that deliver messages.
pub struct HangingCount {
    /// The outbox whose statement hangs until this is dropped.
    pub outbox: Outbox<Postgres>,
    _lock: Transaction<'static, Postgres>,
}

impl HangingCount {
    /// `part` is a text that only this statement contains.
    pub async fn start(fixture: &Fixture<Postgres>, part: &str) -> Self {
        let count = format!(
            "CREATE FUNCTION hang(counted bigint) RETURNS bigint LANGUAGE plpgsql AS $$ BEGIN
                 IF strpos(current_query(), '{part}') > 0 THEN PERFORM pg_advisory_xact_lock_shared(1); END IF;
                 RETURN counted;
             END $$;
             CREATE AGGREGATE public.count(*) (SFUNC = int8inc, STYPE = bigint, INITCOND = 0, FINALFUNC = hang)"
        );
        fixture.run_sql(&count).await;
        let mut lock = fixture.pool.begin().await.unwrap();
        lock.execute("SELECT pg_advisory_xact_lock(1)")
            .await
            .unwrap();
        let options = (*fixture.pool.connect_options()).clone();
        let options = options.options([("search_path", "public,pg_catalog")]);
        let pool = fixture.pool.options().clone().connect_lazy_with(options);
        Self {
            outbox: Outbox::new("test", pool),
            _lock: lock,
        }
    }
}

impl Fixture<Postgres> {
    /// Waits until a statement waits for a lock.
    pub async fn wait_until_blocked(&self) {
        let blocked = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        eventually!(self.number(blocked).await > 0);
    }
}
