//! The service of the book.

use std::process::{Child, Command};

use outbox_test_support::eventually;

use crate::database::Schema;

struct KillOnDrop(Child);

impl Drop for KillOnDrop {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[tokio::test]
async fn the_service_publishes_and_handles_its_event() {
    let schema = Schema::new("service").await;
    let mut service = Command::new(env!("CARGO_BIN_EXE_sea-orm-service"));
    let _service = KillOnDrop(service.env("DATABASE_URL", &schema.url).spawn().unwrap());
    eventually!(schema.numbers("SELECT order_id FROM invoices").await == [7]);
    let handled = schema.numbers("SELECT count(*) FROM inbox_message");
    assert_eq!(handled.await, [1]);
}
