use outbox_runtime::prelude::*;

pub async fn run(outbox: Outbox<sqlx::Sqlite>) -> Result<(), Box<dyn std::error::Error>> {
    let broker = Ok::<_, Error>(InProcessBroker::new());
    App::new(outbox).broker(broker).run().await?;
    Ok(())
}

fn main() {}
