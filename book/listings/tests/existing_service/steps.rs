// The steps of the tutorial on one database: `Db` is `sqlx::Sqlite` or `sqlx::Postgres`.

async fn migrate(outbox: &Outbox<Db>) -> Result<(), Box<dyn StdError>> {
    outbox.migrate().await?; // first, because your own triggers can write into its tables
    MIGRATIONS.run(outbox.pool()).await?; // static MIGRATIONS: Migrator = sqlx::migrate!();
    Ok(())
}

// ANCHOR: pay
async fn pay(pool: &Pool<Db>, outbox: &Outbox<Db>, id: i64) -> Result<(), ShopError> {
    let mut transaction = pool.begin().await?;
    sqlx::query("UPDATE orders SET status = 'paid' WHERE id = $1")
        .bind(id)
        .execute(&mut *transaction)
        .await?;

    // New: the event.
    let mut uow = outbox.join(&mut transaction, MessageContext::new()).await?;
    let mut order = uow.get_for_update::<Order>(&OrderId::from(id)).await?;
    order.paid();
    uow.save(&mut order).await?;
    uow.commit().await?; // the transaction stays open

    outbox.commit(transaction).await?; // instead of `transaction.commit()`
    Ok(())
}
// ANCHOR_END: pay

/// How the old release places an order.
async fn place(pool: &Pool<Db>, customer: &CustomerId) -> Result<i64, sqlx::Error> {
    sqlx::query_scalar(
        "INSERT INTO orders (customer_id, total_cents) VALUES ($1, 12000) RETURNING id",
    )
    .bind(customer)
    .fetch_one(pool)
    .await
}

/// How the old release pays an order, with its hand-written outbox.
async fn pay_in_old_release(pool: &Pool<Db>, id: i64) -> Result<(), sqlx::Error> {
    let mut transaction = pool.begin().await?;
    sqlx::query("UPDATE orders SET status = 'paid' WHERE id = $1")
        .bind(id)
        .execute(&mut *transaction)
        .await?;
    sqlx::query(
        "INSERT INTO order_event (order_id, event_type, payload) VALUES ($1, 'OrderPaid', $2)",
    )
    .bind(id)
    .bind(format!(r#"{{"order_id":{id}}}"#))
    .execute(&mut *transaction)
    .await?;
    transaction.commit().await
}

/// Publishes everything from the hand-written outbox, oldest first.
async fn run_old_publisher(pool: &Pool<Db>, broker: &InProcessBroker) -> Result<(), sqlx::Error> {
    loop {
        let oldest: Option<(i64, i64, String)> = sqlx::query_as(
            "SELECT id, order_id, payload FROM order_event WHERE NOT is_sent ORDER BY id LIMIT 1",
        )
        .fetch_optional(pool)
        .await?;
        let Some((id, order_id, payload)) = oldest else {
            return Ok(());
        };
        let results = broker.publish(&[old_message(id, order_id, payload)]).await;
        if results.iter().all(|result| result.is_ok()) {
            sqlx::query("UPDATE order_event SET is_sent = true WHERE id = $1")
                .bind(id)
                .execute(pool)
                .await?;
        }
    }
}

async fn an_existing_transaction_publishes_events() -> Result<(), Box<dyn StdError>> {
    let (outbox, _guard) = database().await;
    let pool = outbox.pool().clone();
    migrate(&outbox).await?;
    let id = place(&pool, &register(&outbox).await?).await?;
    // In a task, like the handler of a web server.
    let paying = tokio::spawn({
        let (pool, outbox) = (pool.clone(), outbox.clone());
        async move { pay(&pool, &outbox, id).await }
    });
    paying.await??;
    let sql = "SELECT event_type, aggregate_id, sequence FROM outbox_message";
    let events: Vec<(String, String, i64)> =
        sqlx::query_as(AssertSqlSafe(outbox.names().render(sql)))
            .fetch_all(&pool)
            .await?;
    // Version 1 is the new order, and the trigger has counted the UPDATE as version 2.
    assert_eq!(events, [("OrderPaid".to_owned(), id.to_string(), 3)]);
    Ok(())
}

async fn the_old_release_writes_beside_the_new_one() -> Result<(), Box<dyn StdError>> {
    let (outbox, _guard) = database().await;
    let pool = outbox.pool().clone();
    migrate(&outbox).await?;
    let id = CustomerId::from(Uuid::from_u128(7));
    sqlx::query("INSERT INTO customers (id, city) VALUES ($1, 'Oslo')")
        .bind(&id)
        .execute(&pool)
        .await?;

    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut customer = uow.get::<Customer>(&id).await?;
    // The old release writes now.
    sqlx::raw_sql("UPDATE customers SET blocked = true")
        .execute(&pool)
        .await?;
    customer.move_to("Rome")?;
    uow.save(&mut customer).await?;
    let error = uow.commit().await.expect_err("a conflict");
    assert!(error.is_version_conflict(), "{error}");

    let answer = outbox.retry(|| change_city(&outbox, &id, "Rome")).await;
    assert!(matches!(answer, Err(ShopError::Blocked)));
    sqlx::raw_sql("UPDATE customers SET blocked = false")
        .execute(&pool)
        .await?;
    outbox.retry(|| change_city(&outbox, &id, "Rome")).await?;
    let stored: (String, bool, i64) =
        sqlx::query_as("SELECT city, blocked, version FROM customers")
            .fetch_one(&pool)
            .await?;
    assert_eq!(stored, ("Rome".to_owned(), false, 4));
    let sql = outbox.names().render("SELECT count(*) FROM outbox_message");
    let events: i64 = sqlx::query_scalar(AssertSqlSafe(sql))
        .fetch_one(&pool)
        .await?;
    assert_eq!(events, 1);
    Ok(())
}

/// The framework's migrations as a part of the service's own.
async fn one_tool_runs_all_migrations() -> Result<(), Box<dyn StdError>> {
    let (outbox, _guard) = database().await;
    let pool = outbox.pool().clone();
    if let Some(schema) = outbox.names().schema() {
        let create = format!("CREATE SCHEMA IF NOT EXISTS {schema}");
        sqlx::raw_sql(AssertSqlSafe(create)).execute(&pool).await?;
    }
    let ours = outbox.migrations().into_iter().map(|migration| {
        let sql = AssertSqlSafe(migration.sql.into_owned()).into_sql_str();
        let (version, name) = (migration.version, migration.name.into());
        Migration::new(version, name, MigrationType::Simple, sql, false)
    });
    let all = ours.chain(MIGRATIONS.iter().cloned()).collect();
    Migrator::with_migrations(all).run(&pool).await?;
    outbox.check_migrations().await?;
    outbox.migrate().await?; // finds nothing to do
    let id = place(&pool, &register(&outbox).await?).await?;
    Ok(pay(&pool, &outbox, id).await?)
}

async fn a_hand_written_outbox_is_replaced_while_it_runs() -> Result<(), Box<dyn StdError>> {
    let (outbox, _guard) = database().await;
    let pool = outbox.pool().clone();
    outbox.migrate().await?;
    MIGRATIONS.run_to(20, &pool).await?; // the next one copies the events
    sqlx::raw_sql("CREATE TABLE invoices (order_id bigint PRIMARY KEY, version bigint NOT NULL)")
        .execute(&pool)
        .await?;
    let customer = register(&outbox).await?;
    let mut orders = Vec::new();
    for _ in 0..5 {
        orders.push(place(&pool, &customer).await?);
    }

    // The hand-written consumer has handled the first order. The new one receives it again.
    pay_in_old_release(&pool, orders[0]).await?;
    sqlx::query("INSERT INTO invoices (order_id, version) VALUES ($1, 1)")
        .bind(orders[0])
        .execute(&pool)
        .await?;
    sqlx::raw_sql(HANDLED_KEYS).execute(&pool).await?;
    let broker = InProcessBroker::new();
    let consumers = App::new(outbox.clone())
        .subscriber(broker.clone())
        .without_relay()
        .start()
        .await?;
    consumers.started().await;
    pay_in_old_release(&pool, orders[1]).await?;
    run_old_publisher(&pool, &broker).await?;
    wait_for(&consumers, 1, 1).await;

    // Both publish.
    MIGRATIONS.run(&pool).await?;
    pay_in_old_release(&pool, orders[2]).await?;
    let relay = || {
        App::new(outbox.clone())
            .publisher(broker.clone())
            .without_consumers()
    };
    let running = relay().start().await?;
    run_old_publisher(&pool, &broker).await?;
    wait_for(&consumers, 2, 2).await;

    // After a rollback, only the old one publishes.
    running.shutdown().await?;
    pay_in_old_release(&pool, orders[3]).await?;
    run_old_publisher(&pool, &broker).await?;
    wait_for(&consumers, 3, 2).await;

    // Only the relay publishes: first the copy from before, then an event of the new release.
    let running = relay().start().await?;
    pay(&pool, &outbox, orders[4]).await?;
    wait_for(&consumers, 4, 3).await;
    running.shutdown().await?;
    let handled = consumers.counts().consumers.handled;
    consumers.shutdown().await?;

    let invoices: Vec<i64> = sqlx::query_scalar("SELECT order_id FROM invoices ORDER BY order_id")
        .fetch_all(&pool)
        .await?;
    assert_eq!((handled, invoices), (4, orders));
    Ok(())
}
