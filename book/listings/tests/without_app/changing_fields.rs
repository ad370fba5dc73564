//! The steps of "Change a field". Each struct is the order of one release, and two releases share the table.

use book_listings::postgres;
use outbox_runtime::prelude::*;
use sqlx::{Connection, PgPool, Postgres};
use time::{Date, Duration};

const STEPS: &str = include_str!("../../sql/changing_fields.sql");
const DAY: Date = time::OffsetDateTime::UNIX_EPOCH.date();

fn sql(name: &str) -> &'static str {
    let (_, rest) = STEPS.split_once(&format!(": {name}\n")).unwrap();
    rest.split_once("-- ").unwrap().0
}

struct Shop {
    pool: PgPool,
    outbox: Outbox<Postgres>,
}

impl Shop {
    /// Has the order 1 of the first release.
    async fn open() -> Result<Self> {
        let pool = postgres("fields", sql("tables")).await;
        let outbox = Outbox::new("shop", pool.clone());
        outbox.migrate().await?;
        let shop = Self { pool, outbox };
        shop.add(First::new(1)).await?;
        Ok(shop)
    }

    /// Returns the number of changed rows.
    async fn run(&self, sql: &'static str) -> u64 {
        let done = sqlx::raw_sql(sql).execute(&self.pool).await;
        done.unwrap().rows_affected()
    }

    async fn add<A: Aggregate>(&self, mut order: A) -> Result<()>
    where
        Postgres: Stores<A>,
    {
        let mut uow = self.outbox.begin(MessageContext::new()).await?;
        uow.add(&mut order).await?;
        uow.commit().await
    }

    async fn get<A: Aggregate<Id = i64>>(&self, id: i64) -> Result<A>
    where
        Postgres: Stores<A>,
    {
        let mut uow = self.outbox.begin(MessageContext::new()).await?;
        uow.get(&id).await
    }

    async fn change<A: Aggregate<Id = i64>>(&self, id: i64, change: fn(&mut A)) -> Result<()>
    where
        Postgres: Stores<A>,
    {
        let mut uow = self.outbox.begin(MessageContext::new()).await?;
        let mut order = uow.get(&id).await?;
        change(&mut order);
        uow.save(&mut order).await?;
        uow.commit().await
    }
}

/// Declares the order of a release. A new one has the given value in each field.
macro_rules! release {
    ($name:ident { $($(#[$attribute:meta])? $field:ident: $type:ty = $value:expr),* $(,)? }) => {
        #[aggregate(table = "orders")]
        struct $name {
            id: i64,
            placed_on: Date,
            $($(#[$attribute])? $field: $type,)*
            root: AggregateRoot,
        }

        impl $name {
            fn new(id: i64) -> Self {
                Self { id, placed_on: DAY, $($field: $value,)* root: AggregateRoot::new() }
            }
        }
    };
}

#[value_object(rename_all = "snake_case")]
#[derive(Debug, PartialEq)]
enum Status {
    Placed,
    OnHold,
    Shipped,
}

release!(First {
    status: Status = Status::Placed,
    fax: String = "1".into()
});

fn ship(order: &mut First) {
    order.status = Status::Shipped;
}

release!(WithNote { status: Status = Status::Placed, fax: String = "1".into(), note: Option<String> = Some("ring".into()) });

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_optional_field_is_added() -> Result<()> {
    let shop = Shop::open().await?;
    shop.run(sql("optional")).await;
    shop.add(WithNote::new(2)).await?;
    shop.add(First::new(3)).await?;
    for (id, note) in [(1, None), (2, Some("ring")), (3, None)] {
        shop.change(id, ship).await?;
        assert_eq!(shop.get::<WithNote>(id).await?.note.as_deref(), note);
    }
    Ok(())
}

release!(WithCurrency {
    status: Status = Status::Placed,
    fax: String = "1".into(),
    currency: String = "CHF".into()
});

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_required_field_is_added_with_a_default() -> Result<()> {
    let shop = Shop::open().await?;
    shop.run(sql("required")).await;
    shop.add(WithCurrency::new(2)).await?;
    shop.add(First::new(3)).await?;
    for (id, currency) in [(1, "EUR"), (2, "CHF"), (3, "EUR")] {
        shop.change(id, ship).await?;
        assert_eq!(shop.get::<WithCurrency>(id).await?.currency, currency);
    }
    Ok(())
}

release!(MaybeDue { status: Status = Status::Placed, fax: String = "1".into(), due_on: Option<Date> = Some(DAY) });
release!(Due {
    status: Status = Status::Placed,
    fax: String = "1".into(),
    due_on: Date = DAY
});

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_required_field_is_added_with_a_backfill() -> Result<()> {
    let shop = Shop::open().await?;
    shop.run(sql("nullable")).await;
    shop.add(MaybeDue::new(2)).await?;
    shop.add(First::new(3)).await?;
    shop.change(2, ship).await?;
    assert!(shop.get::<Due>(3).await.is_err());

    assert_eq!(shop.run(sql("backfill")).await, 2);
    assert_eq!(shop.run(sql("backfill")).await, 0);
    shop.run(sql("not_null")).await;
    shop.add(MaybeDue::new(4)).await?;
    shop.add(Due::new(5)).await?;
    for (id, days) in [(1, 30), (2, 0), (3, 30), (4, 0), (5, 0)] {
        shop.change::<MaybeDue>(id, |order| order.status = Status::OnHold)
            .await?;
        assert_eq!(
            shop.get::<Due>(id).await?.due_on,
            DAY + Duration::days(days)
        );
    }
    assert!(shop.add(First::new(6)).await.is_err());
    Ok(())
}

#[aggregate(table = "orders")]
struct Renamed {
    id: i64,
    status: Status,
    placed_on: Date,
    fax: String,
    // ANCHOR: renamed
    #[aggregate(column = "note")]
    remark: Option<String>,
    // ANCHOR_END: renamed
    root: AggregateRoot,
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_renamed_field_keeps_its_column() -> Result<()> {
    let shop = Shop::open().await?;
    shop.run(sql("optional")).await;
    shop.add(WithNote::new(2)).await?;
    assert_eq!(shop.get::<Renamed>(2).await?.remark.unwrap(), "ring");
    shop.change::<Renamed>(2, |order| order.remark = Some("knock".into()))
        .await?;
    assert_eq!(shop.get::<WithNote>(2).await?.note.unwrap(), "knock");
    Ok(())
}

release!(WithBoth {
    status: Status = Status::Placed,
    fax: String = "1".into(),
    note: Option<String> = Some("both".into()),
    remark: Option<String> = Some("both".into()),
});
release!(WithRemark { status: Status = Status::Placed, fax: String = "1".into(), remark: Option<String> = Some("last".into()) });

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn values_move_to_another_column() -> Result<()> {
    let shop = Shop::open().await?;
    shop.run(sql("optional")).await;
    shop.run("ALTER TABLE orders ADD COLUMN remark text").await;
    shop.add(WithBoth::new(2)).await?;
    shop.add(WithNote::new(3)).await?;
    // The copy is outdated, and not NULL.
    shop.change::<WithNote>(2, |order| order.note = Some("knock".into()))
        .await?;

    assert_eq!(shop.run(sql("copy")).await, 2);
    assert_eq!(shop.run(sql("copy")).await, 0);
    shop.add(WithBoth::new(4)).await?;
    shop.add(WithRemark::new(5)).await?;
    assert_eq!(shop.get::<WithBoth>(5).await?.remark.unwrap(), "last");
    shop.run("ALTER TABLE orders DROP COLUMN note").await;
    for (id, remark) in [(2, "knock"), (3, "ring"), (4, "both"), (5, "last")] {
        assert_eq!(shop.get::<WithRemark>(id).await?.remark.unwrap(), remark);
    }
    Ok(())
}

release!(WithoutFax {
    status: Status = Status::Placed
});

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_field_is_removed_before_its_column() -> Result<()> {
    let shop = Shop::open().await?;
    assert!(shop.add(WithoutFax::new(2)).await.is_err());
    shop.run(sql("default")).await;
    shop.add(WithoutFax::new(2)).await?;
    shop.add(First::new(3)).await?;
    for (id, fax) in [(1, "1"), (2, ""), (3, "1")] {
        shop.change::<WithoutFax>(id, |order| order.status = Status::OnHold)
            .await?;
        assert_eq!(shop.get::<First>(id).await?.fax, fax);
    }

    shop.run(sql("drop")).await;
    shop.add(WithoutFax::new(4)).await?;
    shop.change::<WithoutFax>(1, |order| order.status = Status::Shipped)
        .await?;
    assert!(shop.get::<First>(1).await.is_err());
    Ok(())
}

#[value_object(rename_all = "snake_case")]
#[derive(Debug, PartialEq)]
enum MoreStatus {
    Placed,
    OnHold,
    Shipped,
    Returned,
}

release!(WithReturns {
    status: MoreStatus = MoreStatus::Placed,
    fax: String = "1".into()
});

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_variant_is_deployed_before_it_is_written() -> Result<()> {
    let shop = Shop::open().await?;
    shop.add(WithReturns::new(2)).await?;
    shop.change(2, ship).await?;
    assert_eq!(
        shop.get::<WithReturns>(2).await?.status,
        MoreStatus::Shipped
    );

    shop.change::<WithReturns>(2, |order| order.status = MoreStatus::Returned)
        .await?;
    assert_eq!(
        shop.get::<WithReturns>(2).await?.status,
        MoreStatus::Returned
    );
    assert!(shop.get::<First>(2).await.is_err());
    Ok(())
}

// ANCHOR: variant
#[value_object(rename_all = "snake_case")]
#[derive(Debug, PartialEq)]
enum OrderStatus {
    Placed,
    #[value_object(rename = "on_hold")]
    Paused,
    Shipped,
}
// ANCHOR_END: variant

release!(WithPaused {
    status: OrderStatus = OrderStatus::Paused,
    fax: String = "1".into()
});

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_renamed_variant_keeps_its_label() -> Result<()> {
    let shop = Shop::open().await?;
    shop.add(WithPaused::new(2)).await?;
    shop.change::<First>(1, |order| order.status = Status::OnHold)
        .await?;
    assert_eq!(shop.get::<WithPaused>(1).await?.status, OrderStatus::Paused);
    assert_eq!(shop.get::<First>(2).await?.status, Status::OnHold);
    Ok(())
}

#[value_object(rename_all = "snake_case")]
#[derive(Debug, PartialEq)]
enum FewerStatus {
    Placed,
    Shipped,
}

release!(WithoutHold {
    status: FewerStatus = FewerStatus::Placed,
    fax: String = "1".into()
});

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_variant_is_removed_after_its_rows() -> Result<()> {
    let shop = Shop::open().await?;
    shop.change::<First>(1, |order| order.status = Status::OnHold)
        .await?;
    assert!(shop.get::<WithoutHold>(1).await.is_err());

    assert_eq!(shop.run(sql("variant")).await, 1);
    assert_eq!(
        shop.get::<WithoutHold>(1).await?.status,
        FewerStatus::Placed
    );
    shop.add(WithoutHold::new(2)).await?;
    shop.change(2, ship).await?;
    assert_eq!(
        shop.get::<WithoutHold>(2).await?.status,
        FewerStatus::Shipped
    );
    Ok(())
}

#[value_object]
struct Gift {
    text: String,
}

#[value_object]
struct SignedGift {
    text: String,
    sender: Option<String>,
}

release!(WithGift {
    status: Status = Status::Placed,
    fax: String = "1".into(),
    #[aggregate(embed)] gift: Option<Gift> = None,
});
release!(WithSender {
    status: Status = Status::Placed,
    fax: String = "1".into(),
    #[aggregate(embed)] gift: Option<SignedGift> = Some(SignedGift { text: "Enjoy".into(), sender: None }),
});

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_field_of_an_optional_value_object_is_deployed_before_it_is_written() -> Result<()> {
    let shop = Shop::open().await?;
    shop.run("ALTER TABLE orders ADD gift_text text, ADD gift_sender text")
        .await;
    shop.add(WithSender::new(2)).await?;
    shop.change::<WithGift>(2, |order| order.gift = None)
        .await?;
    assert!(shop.get::<WithSender>(2).await?.gift.is_none());

    let mut too_early = WithSender::new(3);
    too_early.gift.as_mut().unwrap().sender = Some("Ada".into());
    shop.add(too_early).await?;
    shop.change::<WithGift>(3, |order| order.gift = None)
        .await?;
    assert!(shop.get::<WithSender>(3).await.is_err());
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_prepared_select_of_all_columns_fails_after_a_new_column() -> Result<()> {
    let shop = Shop::open().await?;
    let mut connection = shop.pool.acquire().await.unwrap();
    let all = || sqlx::query("SELECT * FROM orders");
    all().fetch_all(&mut *connection).await.unwrap();
    shop.run(sql("optional")).await;
    // Outside of a transaction, sqlx prepares it again.
    let mut transaction = connection.begin().await.unwrap();
    let error = all().fetch_all(&mut *transaction).await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains("cached plan must not change result type")
    );
    Ok(())
}
