//! Only compiled, never run. Each line with NN is repeated for each aggregate.

mod accountNN;

type Result = std::result::Result<(), Box<dyn std::error::Error>>;

#[tokio::main]
async fn main() -> Result {
    let input = std::env::args().nth(1).unwrap_or_default();
    let pool = sqlx::PgPool::connect(&input).await?;
    accountNN::command(&pool, &input).await?;
    accountNN::book_deposit(&pool, &input).await?;
    accountNN::book_refund(&pool, &input).await?;
    Ok(())
}

async fn claim(tx: &mut sqlx::PgConnection, consumer: &str, key: &str) -> sqlx::Result<bool> {
    let insert = sqlx::query("INSERT ...").bind(consumer).bind(key);
    Ok(insert.execute(tx).await?.rows_affected() == 1)
}

async fn raise(tx: &mut sqlx::PgConnection, payload: String) -> sqlx::Result<()> {
    let insert = sqlx::query("INSERT ...").bind(payload);
    insert.execute(tx).await.map(drop)
}
