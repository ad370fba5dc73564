use async_trait::async_trait;
use outbox_runtime::prelude::*;
use outbox_runtime::{CustomPersistence, Error, RowLock};
use sqlx::{PgConnection, Postgres};

typed_id! { pub struct BasketId(i64); }

#[domain_event(version = 1)]
pub struct ItemAdded {
    pub basket_id: BasketId,
    pub item: String,
}

/// An aggregate over two tables, mapped by hand.
#[aggregate(persistence = custom, events(ItemAdded))]
pub struct Basket {
    id: BasketId,
    items: Vec<String>,
    root: AggregateRoot,
}

impl Basket {
    fn put(&mut self, item: &str) {
        self.items.push(item.to_owned());
        self.raise(ItemAdded {
            basket_id: self.id.clone(),
            item: item.to_owned(),
        });
    }

    async fn write_items(&self, connection: &mut PgConnection) -> Result<(), sqlx::Error> {
        sqlx::query("DELETE FROM basket_item WHERE basket = $1")
            .bind(&self.id)
            .execute(&mut *connection)
            .await?;
        sqlx::query("INSERT INTO basket_item SELECT $1, item FROM unnest($2::text[]) AS item")
            .bind(&self.id)
            .bind(&self.items)
            .execute(connection)
            .await
            .map(drop)
    }
}

#[async_trait]
impl CustomPersistence<Postgres> for Basket {
    async fn load(
        connection: &mut PgConnection,
        id: &BasketId,
        _lock: RowLock,
    ) -> Result<Option<Self>, sqlx::Error> {
        let version: Option<i64> = sqlx::query_scalar("SELECT version FROM basket WHERE id = $1")
            .bind(id)
            .fetch_optional(&mut *connection)
            .await?;
        let Some(version) = version else {
            return Ok(None);
        };
        let items = sqlx::query_scalar("SELECT item FROM basket_item WHERE basket = $1")
            .bind(id)
            .fetch_all(connection)
            .await?;
        Ok(Some(Self {
            id: id.clone(),
            items,
            root: AggregateRoot::at_version(version),
        }))
    }

    async fn insert(&self, connection: &mut PgConnection) -> Result<bool, sqlx::Error> {
        let done = sqlx::query("INSERT INTO basket VALUES ($1, $2) ON CONFLICT (id) DO NOTHING")
            .bind(&self.id)
            .bind(self.root.version())
            .execute(&mut *connection)
            .await?;
        self.write_items(connection).await?;
        Ok(done.rows_affected() == 1)
    }

    async fn update(
        &self,
        expected_version: i64,
        connection: &mut PgConnection,
    ) -> Result<bool, sqlx::Error> {
        let done = sqlx::query("UPDATE basket SET version = $2 WHERE id = $1 AND version = $3")
            .bind(&self.id)
            .bind(self.root.version())
            .bind(expected_version)
            .execute(&mut *connection)
            .await?;
        self.write_items(connection).await?;
        Ok(done.rows_affected() == 1)
    }

    async fn delete(
        &self,
        expected_version: i64,
        connection: &mut PgConnection,
    ) -> Result<bool, sqlx::Error> {
        let done = sqlx::query("DELETE FROM basket WHERE id = $1 AND version = $2")
            .bind(&self.id)
            .bind(expected_version)
            .execute(connection)
            .await?;
        Ok(done.rows_affected() == 1)
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_aggregate_mapped_by_hand_commits_with_its_events() {
    let fixture = outbox_tests::postgres().await;
    fixture
        .run_sql(
            "CREATE TABLE basket (id bigint PRIMARY KEY, version bigint NOT NULL);
             CREATE TABLE basket_item (basket bigint NOT NULL, item text NOT NULL)",
        )
        .await;
    let id = BasketId::from(1);
    let outbox = &fixture.outbox;

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let mut basket = Basket {
        id: id.clone(),
        items: Vec::new(),
        root: AggregateRoot::new(),
    };
    basket.put("tea");
    uow.add(&mut basket).await.unwrap();
    uow.commit().await.unwrap();

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let mut basket = uow.get::<Basket>(&id).await.unwrap();
    let mut rival = outbox.begin(MessageContext::new()).await.unwrap();
    let mut same = rival.get::<Basket>(&id).await.unwrap();
    basket.put("milk");
    uow.save(&mut basket).await.unwrap();
    uow.commit().await.unwrap();

    same.put("salt");
    let error = rival.save(&mut same).await.unwrap_err();
    assert!(error.is_version_conflict(), "{error:?}");
    let error = rival.commit().await.unwrap_err();
    assert!(matches!(error, Error::MustRollBack), "{error:?}");

    assert_eq!(fixture.number("SELECT count(*) FROM basket_item").await, 2);
    assert_eq!(fixture.events().await, 2);
}

/// Otherwise it would be stored without its events.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_aggregate_mapped_by_hand_is_not_written_after_the_end_of_the_transaction() {
    let fixture = outbox_tests::postgres().await;
    fixture
        .run_sql("CREATE TABLE basket (id bigint PRIMARY KEY, version bigint NOT NULL)")
        .await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let connection = uow.connection().await.unwrap();
    sqlx::query("ROLLBACK").execute(connection).await.unwrap();
    let mut basket = Basket {
        id: BasketId::from(1),
        items: Vec::new(),
        root: AggregateRoot::new(),
    };
    uow.add(&mut basket).await.unwrap_err();
    uow.commit().await.unwrap_err();
    assert_eq!(fixture.number("SELECT count(*) FROM basket").await, 0);
}

typed_id! { pub struct MemberId(i64); }

/// Its insert reports every unique constraint, or only that of the id.
#[aggregate(persistence = custom)]
pub struct Member {
    id: MemberId,
    email: String,
    names_id: bool,
    root: AggregateRoot,
}

impl Member {
    fn new(id: i64, email: &str, names_id: bool) -> Self {
        Self {
            id: MemberId::from(id),
            email: email.to_owned(),
            names_id,
            root: AggregateRoot::new(),
        }
    }
}

#[async_trait]
impl CustomPersistence<Postgres> for Member {
    async fn load(
        connection: &mut PgConnection,
        id: &MemberId,
        _lock: RowLock,
    ) -> Result<Option<Self>, sqlx::Error> {
        let row: Option<(String, i64)> =
            sqlx::query_as("SELECT email, version FROM member WHERE id = $1")
                .bind(id)
                .fetch_optional(connection)
                .await?;
        Ok(row.map(|(email, version)| Self {
            id: id.clone(),
            email,
            names_id: true,
            root: AggregateRoot::at_version(version),
        }))
    }

    async fn insert(&self, connection: &mut PgConnection) -> Result<bool, sqlx::Error> {
        let sql = match self.names_id {
            true => "INSERT INTO member VALUES ($1, $2, $3) ON CONFLICT (id) DO NOTHING",
            false => "INSERT INTO member VALUES ($1, $2, $3) ON CONFLICT DO NOTHING",
        };
        let done = sqlx::query(sql)
            .bind(&self.id)
            .bind(&self.email)
            .bind(self.root.version())
            .execute(connection)
            .await?;
        Ok(done.rows_affected() == 1)
    }

    async fn update(&self, _: i64, _: &mut PgConnection) -> Result<bool, sqlx::Error> {
        Ok(false)
    }

    async fn delete(&self, _: i64, _: &mut PgConnection) -> Result<bool, sqlx::Error> {
        Ok(false)
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_unique_constraint_of_the_user_is_not_reported_as_an_aggregate_that_exists() {
    let fixture = outbox_tests::postgres().await;
    fixture
        .run_sql(
            "CREATE TABLE member (
                 id bigint PRIMARY KEY, email text CONSTRAINT one_email UNIQUE, version bigint NOT NULL
             );
             INSERT INTO member VALUES (1, 'a@example.org', 1)",
        )
        .await;
    let add = async |mut member: Member| {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await?;
        uow.add(&mut member).await?;
        uow.commit().await
    };
    for names_id in [true, false] {
        let error = add(Member::new(1, "b@example.org", names_id)).await;
        assert!(
            matches!(error, Err(Error::AlreadyExists { .. })),
            "{error:?}"
        );
    }
    let Err(Error::Database { source, .. }) = add(Member::new(2, "a@example.org", true)).await
    else {
        panic!("the database reports the constraint");
    };
    let constraint = source
        .as_database_error()
        .and_then(|error| error.constraint());
    assert_eq!(constraint, Some("one_email"));
    let error = add(Member::new(2, "a@example.org", false)).await;
    assert!(matches!(error, Err(Error::NotInserted { .. })), "{error:?}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_load_that_ignores_the_lock_keeps_its_version_check_in_the_last_attempt() {
    let fixture = outbox_tests::postgres().await;
    fixture
        .run_sql(
            "CREATE TABLE basket (id bigint PRIMARY KEY, version bigint NOT NULL);
             CREATE TABLE basket_item (basket bigint NOT NULL, item text NOT NULL);
             INSERT INTO basket VALUES (1, 1)",
        )
        .await;
    let stored = fixture.outbox.retry(|| async {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await?;
        let mut basket = uow.get::<Basket>(&BasketId::from(1)).await?;
        let overtake = "UPDATE basket SET version = version + 1";
        fixture.run_sql(overtake).await;
        basket.put("tea");
        uow.save(&mut basket).await?;
        uow.commit().await
    });
    assert!(matches!(
        stored.await,
        Err(Error::VersionConflict {
            expected_version: 10,
            ..
        })
    ));
    assert_eq!(fixture.events().await, 0);
}
