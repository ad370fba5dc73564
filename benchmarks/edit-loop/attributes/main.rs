//! Only compiled, never run. Each line with NN is repeated for each aggregate.

mod accountNN;

type Result = std::result::Result<(), Box<dyn std::error::Error>>;

#[tokio::main]
async fn main() -> Result {
    let input = std::env::args().nth(1).unwrap_or_default();
    let pool = sqlx::PgPool::connect(&input).await?;
    let outbox = outbox_runtime::Outbox::new("bank", pool);
    outbox.migrate().await?;
    accountNN::command(&outbox, &input).await?;
    let broker = outbox_runtime::broker::DatabaseBroker::new(&outbox);
    let app = outbox_runtime::App::new(outbox).broker(broker);
    app.run().await?;
    Ok(())
}
