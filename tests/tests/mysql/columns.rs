//! The column types of existing tables.

#[path = "../mapping/money.rs"]
mod money;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::mysql;
use uuid::Uuid;
use uuid::fmt::Hyphenated;

use self::money::Cents;
use crate::{app_with_products, begin, refusal};

#[value_object(rename_all = "snake_case")]
#[derive(Debug, Clone, PartialEq)]
pub enum Size {
    Small,
    ExtraLarge,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Details {
    maker: Uuid,
    supplier: Hyphenated,
    is_listed: bool,
    size: Size,
    price: Cents,
    #[value_object(json)]
    tags: Vec<String>,
}

#[entity]
#[derive(Debug, PartialEq)]
pub struct Variant {
    id: u32,
    #[entity(embed, prefix = "")]
    details: Details,
}

#[aggregate(table = "product")]
pub struct Product {
    #[aggregate(generated)]
    id: u64,
    #[aggregate(embed, prefix = "")]
    details: Details,
    #[aggregate(children = "variant", unordered)]
    variants: Vec<Variant>,
    root: AggregateRoot,
}

fn tables() -> String {
    let details = "maker BINARY(16) NOT NULL, supplier CHAR(36) NOT NULL, is_listed TINYINT(1) NOT NULL,
        size ENUM('small', 'extra_large') NOT NULL, price DECIMAL(10, 2) NOT NULL, tags JSON NOT NULL";
    format!(
        "CREATE TABLE product (id BIGINT UNSIGNED AUTO_INCREMENT PRIMARY KEY, version INT UNSIGNED NOT NULL, {details})
         ENGINE InnoDB COLLATE utf8mb4_unicode_ci;
         CREATE TABLE variant (product_id BIGINT UNSIGNED, id INT UNSIGNED, {details}, PRIMARY KEY (product_id, id))
         ENGINE InnoDB COLLATE utf8mb4_unicode_ci"
    )
}

fn product(id: u64) -> Product {
    let details = Details {
        maker: Uuid::nil(),
        supplier: Uuid::nil().hyphenated(),
        is_listed: false,
        size: Size::Small,
        price: Cents(5),
        tags: Vec::new(),
    };
    let variants = [1, u32::MAX]
        .map(|id| Variant {
            id,
            details: details.clone(),
        })
        .into();
    Product {
        id,
        details,
        variants,
        root: AggregateRoot::new(),
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn each_type_is_added_changed_and_loaded_in_roots_and_children() {
    let fixture = mysql().await;
    fixture.run_sql(&tables()).await;
    let app = app_with_products(&fixture.outbox)
        .without_relay()
        .without_consumers();
    app.start().await.unwrap().shutdown().await.unwrap();
    // As floats, they are equal.
    let ids = [u64::MAX - 2, u64::MAX - 3];
    let mut uow = begin(&fixture.outbox).await;
    for id in ids {
        uow.add(&mut product(id)).await.unwrap();
    }
    uow.commit().await.unwrap();

    let mut uow = begin(&fixture.outbox).await;
    let mut changed = uow.get::<Product>(&ids[0]).await.unwrap();
    changed.details = Details {
        maker: Uuid::max(),
        supplier: Uuid::from_u128(0xab).hyphenated(),
        is_listed: true,
        size: Size::ExtraLarge,
        price: Cents(9_999_999_999),
        tags: vec!["\"é😀\\".to_owned()],
    };
    for variant in &mut changed.variants {
        variant.details = changed.details.clone();
    }
    uow.save(&mut changed).await.unwrap();
    uow.commit().await.unwrap();

    let loaded = begin(&fixture.outbox).await.get_many::<Product>(&ids).await;
    let contents = |one: Product| (one.id, one.details, one.variants);
    assert_eq!(
        Vec::from_iter(loaded.unwrap().into_iter().map(contents)),
        [changed, product(ids[1])].map(contents)
    );
    let stored = "SELECT concat_ws(' ', supplier, size, price, json_type(tags)) FROM product WHERE is_listed";
    assert_eq!(
        fixture.texts(stored).await,
        ["00000000-0000-0000-0000-0000000000ab extra_large 99999999.99 ARRAY"]
    );
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn instances_generate_distinct_ids_above_the_existing_rows() {
    let fixture = mysql().await;
    fixture.run_sql(&tables()).await;
    fixture
        .run_sql("INSERT INTO product VALUES (5000, 1, '', '', 0, 'small', 0, '[]')")
        .await;
    let instance = async || {
        let outbox = Outbox::new("test", fixture.pool.clone());
        for _ in 0..10 {
            let mut uow = begin(&outbox).await;
            let id = uow.next_id::<Product>().await.unwrap();
            uow.add(&mut product(id)).await.unwrap();
            uow.commit().await.unwrap();
        }
    };
    tokio::join!(instance(), instance(), instance());
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM product WHERE id > 5000")
            .await,
        30
    );
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_table_without_transactions_is_refused() {
    let fixture = mysql().await;
    fixture.run_sql(&tables()).await;
    for table in ["product", "variant", "outbox_journal"] {
        fixture
            .run_sql(&format!("ALTER TABLE {table} ENGINE MyISAM"))
            .await;
        let text = refusal(app_with_products(&fixture.outbox).without_consumers()).await;
        assert!(text.contains(table) && text.contains("InnoDB"), "{text}");
        fixture
            .run_sql(&format!("ALTER TABLE {table} ENGINE InnoDB"))
            .await;
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_row_with_an_id_of_the_server_is_loaded_and_saved_in_its_unit_of_work() {
    let fixture = mysql().await;
    fixture.run_sql(&tables()).await;
    let insert = "INSERT INTO product VALUES (NULL, 1, '', uuid(), 0, 'small', 0, '[]')";
    let mut uow = begin(&fixture.outbox).await;
    let inserted = sqlx::query(insert).execute(uow.connection().await.unwrap());
    let id = inserted.await.unwrap().last_insert_id();
    // Another program inserts before the commit.
    fixture.run_sql(insert).await;
    let mut own = uow.get::<Product>(&id).await.unwrap();
    own.details.is_listed = true;
    uow.save(&mut own).await.unwrap();
    uow.commit().await.unwrap();
    let stored = "SELECT concat_ws(' ', id, version, is_listed) FROM product ORDER BY id";
    assert_eq!(fixture.texts(stored).await, ["1 2 1", "2 1 0"]);
}
