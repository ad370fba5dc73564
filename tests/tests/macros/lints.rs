//! An `allow` on an item silences the warnings of its generated code. This program denies warnings.
#![allow(dead_code)]

use outbox_runtime::prelude::*;
use outbox_runtime::{Persist, entity};
use sqlx::Sqlite;

/// One item for each warning, with attributes above and below the macro.
macro_rules! items {
    ($(#[$above:meta])* | $(#[$below:meta])*) => {
        use super::*;

        $(#[$above])* #[value_object] $(#[$below])*
        enum Priority { Low = 1, High = 2 }

        $(#[$above])* #[value_object] $(#[$below])*
        #[derive(serde::Serialize)]
        #[serde(rename_all = "snake_case")]
        enum Status { Open, PaidInFull }

        $(#[$above])* #[value_object] $(#[$below])*
        #[derive(sqlx::FromRow)]
        struct Size { #[sqlx(rename = "w")] width: i64, height: usize }

        $(#[$above])* #[entity] $(#[$below])*
        #[derive(sqlx::FromRow)]
        struct Line { id: i64, #[sqlx(rename = "qty")] quantity: i64, weight: usize }

        $(#[$above])* #[aggregate] $(#[$below])*
        struct Unstorable { id: i64, total: usize, root: AggregateRoot }

        $(#[$above])* #[aggregate(table = "renamed")] $(#[$below])*
        #[derive(sqlx::FromRow)]
        struct Renamed { id: i64, #[sqlx(rename = "sum")] total: i64, #[sqlx(skip)] root: AggregateRoot }

        $(#[$above])* #[domain_event(version = 1)] $(#[$below])*
        #[deprecated]
        struct Retired {}

        $(#[$above])* #[idempotent_handler(key = "{message_id}")] $(#[$below])*
        async fn retired(_: Envelope<Retired>, _: &mut UnitOfWork<'_, Sqlite>) -> Result<()> { Ok(()) }

        #[test]
        fn the_items_keep_their_generated_code() {
            assert_eq!(<Renamed as Persist<Sqlite>>::table().unwrap().table, "renamed");
        }
    };
}

mod above {
    items!(#[allow(deprecated)] |);
}

mod below {
    items!(| #[allow(unused, deprecated, reason = "it is stored as text")]);
}

mod expected {
    items!(#[expect(deprecated)] |);
}

mod expected_below {
    items!(| #[expect(deprecated, reason = "it is stored as text")]);
}

mod all_warnings {
    items!(#[allow(warnings)] |);
}

mod conditional {
    items!(| #[cfg_attr(test, allow(deprecated))]);
}

#[allow(deprecated)]
mod on_the_module {
    items!(|);
}

#[value_object]
#[expect(deprecated, non_camel_case_types)]
enum other_expectations_stay {
    Low = 1,
}
