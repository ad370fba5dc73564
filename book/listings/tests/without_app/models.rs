//! Listings on enums, sets, nested children and queries.

use std::collections::{BTreeMap, BTreeSet};

use book_listings::postgres;
use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use time::Date;

typed_id! { pub struct DriverId(i64); }

#[value_object]
pub struct Comment {
    text: String,
}

// ANCHOR: integers
#[value_object(stored_as = i16)]
pub enum Visibility {
    Draft = 1,
    Public = 2,
}
// ANCHOR_END: integers

// ANCHOR: checked
#[value_object(check = Self::check)]
pub struct Period {
    start: Date,
    end: Date,
}

impl Period {
    pub fn new(start: Date, end: Date) -> Result<Self, &'static str> {
        let period = Self { start, end };
        period.check()?;
        Ok(period)
    }

    fn check(&self) -> Result<(), &'static str> {
        if self.end < self.start {
            return Err("a period can't end before it starts");
        }
        Ok(())
    }
}
// ANCHOR_END: checked

// ANCHOR: converted
#[value_object(stored_as = i16)]
#[derive(Clone)]
pub struct Rating(u8);

impl TryFrom<i16> for Rating {
    type Error = &'static str;

    fn try_from(stars: i16) -> Result<Self, Self::Error> {
        match u8::try_from(stars) {
            Ok(stars @ 1..=5) => Ok(Self(stars)),
            _ => Err("a rating has 1 to 5 stars"),
        }
    }
}

impl From<Rating> for i16 {
    fn from(rating: Rating) -> Self {
        rating.0.into()
    }
}
// ANCHOR_END: converted

#[value_object(children)]
pub struct Comments(Vec<Comment>);

// ANCHOR: shared
#[aggregate]
pub struct Post {
    id: i64,
    visibility: Visibility,
    #[aggregate(children = "comment", parent = "owner_id")]
    #[aggregate(discriminator(owner_type = "Post"), unordered)]
    comments: Comments,
    root: AggregateRoot,
}
// ANCHOR_END: shared

// ANCHOR: enums
#[value_object]
pub struct Plate(String);

#[value_object(rename_all = "snake_case")]
pub enum Usage {
    Parked { dock: i32 },
    Reserved { dock: i32, driver: DriverId },
    Retired,
}
// ANCHOR_END: enums

// ANCHOR: children
#[aggregate]
pub struct Fleet {
    id: i64,
    #[aggregate(children = "fleet_driver", column = "driver_id")]
    drivers: BTreeSet<DriverId>,
    #[aggregate(children = "vehicle", archive = "deleted_at", unordered)]
    vehicles: Vec<Vehicle>,
    root: AggregateRoot,
}

#[entity]
pub struct Vehicle {
    #[entity(generated)]
    id: i64,
    plate: Plate,
    #[entity(embed, prefix = "")]
    usage: Usage,
    #[entity(children = "inspection", position = "position")]
    inspections: Vec<Inspection>,
}

#[value_object]
pub struct Inspection {
    done_on: time::Date,
    passed: bool,
}
// ANCHOR_END: children

// ANCHOR: map
#[aggregate]
pub struct Depot {
    id: i64,
    #[aggregate(children = "dock")]
    docks: BTreeMap<i32, Dock>,
    root: AggregateRoot,
}

#[entity]
pub struct Dock {
    #[entity(id)]
    number: i32,
    is_free: bool,
}
// ANCHOR_END: map

// ANCHOR: values
#[aggregate]
pub struct Policy {
    id: i64,
    // policy_cover (policy_id, cover_code, cents, currency)
    #[aggregate(children = "policy_cover")]
    covers: BTreeMap<CoverCode, Money>,
    // policy_fee (policy_id, name, cents)
    #[aggregate(children = "policy_fee", key_column = "name", column = "cents")]
    fees: BTreeMap<String, i64>,
    root: AggregateRoot,
}

#[value_object]
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum CoverCode {
    Fire,
    Theft,
}

#[value_object]
pub struct Money {
    cents: i64,
    currency: String,
}
// ANCHOR_END: values

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_fleet_is_created_found_and_guarded_by_a_trigger()
-> Result<(), Box<dyn std::error::Error>> {
    let pool = postgres("fleet", "SELECT 1").await;
    let outbox = Outbox::new("rental", pool.clone());
    // ANCHOR: tables
    let tables = sqlx::AssertSqlSafe(outbox.table_sql::<Fleet>());
    sqlx::raw_sql(tables).execute(&pool).await?;
    // ANCHOR_END: tables
    sqlx::raw_sql(include_str!("../../sql/fleet_version.sql"))
        .execute(&pool)
        .await?;
    let rows = "INSERT INTO fleet SELECT generate_series(1, 51), 1;
                INSERT INTO fleet_driver SELECT id, generate_series(7, 8) FROM fleet";
    sqlx::raw_sql(rows).execute(&pool).await?;
    let driver = DriverId::from(7);

    let sql = "SELECT id FROM fleet
               WHERE id IN (SELECT fleet_id FROM fleet_driver WHERE driver_id = $1)
               ORDER BY id LIMIT 50
               FOR UPDATE";
    loop {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let fleets: Vec<Fleet> = uow.find_all(sqlx::query(sql).bind(&driver)).await?;
        if fleets.is_empty() {
            break;
        }
        for mut fleet in fleets {
            fleet.drivers.remove(&driver);
            uow.save(&mut fleet).await?;
        }
        uow.commit().await?;
    }

    let stored = "SELECT version, driver_id FROM fleet JOIN fleet_driver ON id = fleet_id";
    let stored: Vec<(i64, i64)> = sqlx::query_as(stored).fetch_all(&pool).await?;
    assert_eq!(stored, [(5, 8); 51]);
    Ok(())
}
