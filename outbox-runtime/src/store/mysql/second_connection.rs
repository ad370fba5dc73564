//! A connection for a caller that has a transaction, and needs a statement outside of it.

use std::sync::OnceLock;
use std::time::Duration;

use sqlx::MySqlPool;

use super::connection::Pooled;
use crate::store::SqlResult;

#[derive(Default)]
pub(super) struct SecondConnection {
    pub(super) of_user: OnceLock<MySqlPool>,
    /// One connection. The callers can have all those of the user's pool.
    own: OnceLock<MySqlPool>,
}

impl SecondConnection {
    pub(super) async fn acquire(&self) -> SqlResult<Pooled> {
        let of_user = self.of_user.get().ok_or(sqlx::Error::PoolClosed)?;
        let options = || (*of_user.connect_options()).clone();
        let pool = self.own.get_or_init(|| {
            let pool = of_user
                .options()
                .clone()
                .min_connections(0)
                .max_connections(1);
            pool.test_before_acquire(true)
                .idle_timeout(Duration::from_secs(10))
                .connect_lazy_with(options())
        });
        // The user may have changed the password or the server.
        pool.set_connect_options(options());
        Ok(Pooled::new(pool.acquire().await?))
    }

    /// Prefers an idle connection of the user's pool, so that callers don't wait for each other. It can be dead.
    pub(super) async fn acquire_any(&self) -> SqlResult<Pooled> {
        match self.of_user.get().and_then(MySqlPool::try_acquire) {
            Some(idle) => Ok(Pooled::new(idle)),
            None => self.acquire().await,
        }
    }
}
