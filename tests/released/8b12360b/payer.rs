//! A worker of this release for the tests that kill a process during an external call. It runs until it is killed.

mod transfers;

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    Ok(transfers::app::<sqlx::Postgres>().await.run().await?)
}
