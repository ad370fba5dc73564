use outbox_runtime::{Names, Outbox};

use crate::{Fixture, TestDatabase};

/// The filled databases of a release. The head of each file describes them.
#[derive(Debug, Clone, Copy)]
pub struct Release {
    sqlite: &'static str,
    postgres: &'static str,
}

impl Release {
    /// Commit 35444fc.
    pub const FORMAT_1: Self = Self {
        sqlite: include_str!("../released/35444fc/sqlite.sql"),
        postgres: include_str!("../released/35444fc/postgres.sql"),
    };

    /// Commit 280930b.
    pub const FORMAT_2: Self = Self {
        sqlite: include_str!("../released/280930b/sqlite.sql"),
        postgres: include_str!("../released/280930b/postgres.sql"),
    };

    /// Version 0.1.2.
    pub const FORMAT_3: Self = Self {
        sqlite: include_str!("../released/43c6339b/sqlite.sql"),
        postgres: include_str!("../released/43c6339b/postgres.sql"),
    };

    /// Version 0.1.12.
    pub const FORMAT_4: Self = Self {
        sqlite: include_str!("../released/56cfeb96/sqlite.sql"),
        postgres: include_str!("../released/56cfeb96/postgres.sql"),
    };

    /// Version 0.1.19.
    pub const FORMAT_5: Self = Self {
        sqlite: include_str!("../released/47008b59/sqlite.sql"),
        postgres: include_str!("../released/47008b59/postgres.sql"),
    };

    /// Version 0.1.23. On PostgreSQL, its tables are in the schema `messaging`, so use only the fixture's pool and URL.
    pub const FORMAT_6: Self = Self {
        sqlite: include_str!("../released/3cad16b8/sqlite.sql"),
        postgres: include_str!("../released/3cad16b8/postgres.sql"),
    };

    /// Version 0.1.28. On PostgreSQL, its tables are in the schema `messaging` too.
    pub const FORMAT_7: Self = Self {
        sqlite: include_str!("../released/8b12360b/sqlite.sql"),
        postgres: include_str!("../released/8b12360b/postgres.sql"),
    };

    /// Restores a copy, and does not migrate it.
    pub async fn restore<DB: TestDatabase>(self) -> Fixture<DB> {
        self.restore_as(&Names::default()).await
    }

    /// Restores a copy whose tables have a schema or a prefix.
    pub async fn restore_as<DB: TestDatabase>(self, names: &Names) -> Fixture<DB> {
        let (pool, url) = DB::create().await;
        let prefix = names.prefix();
        let mut sql = match DB::NAME {
            "SQLite" => format!("{} PRAGMA foreign_keys = ON;", self.sqlite),
            _ => self.postgres.to_owned(),
        };
        for start in ["outbox_", "inbox_"] {
            sql = sql.replace(start, &format!("{prefix}{start}"));
        }
        let mut outbox = Outbox::builder("bank", pool.clone()).prefix(prefix);
        if let Some(schema) = names.schema() {
            sql = sql.replace("public.", &format!("{schema}."));
            sql = format!("CREATE SCHEMA {schema}; {sql}");
            outbox = outbox.schema(schema);
        }
        DB::run_sql(&pool, &sql).await;
        let outbox = outbox.build().expect("the database supports the names");
        Fixture { pool, outbox, url }
    }
}
