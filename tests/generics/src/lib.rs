//! Compiles the generic code of the runtime once for all test programs. Nothing here runs.
//!
//! Most of a test program's code would be the runtime's generic and async functions, once for each database. Without
//! optimization, rustc reuses the instances that a dependency has. So this crate has a service that calls them, and the
//! libraries of the tests import it. A call that is missing here only makes the build slower.

#![allow(dead_code, unused_must_use)]

use std::future::pending;

use outbox_runtime::dead_letters::{DeadLetters, ParkedId, Run};
use outbox_runtime::entity;
use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use outbox_runtime::republish::Republish;
use outbox_runtime::retention::Cleaner;
use outbox_runtime::saga::Sagas;
use outbox_runtime::testing::TestApp;

/// The runtime for the attributes, but without registration. Otherwise, the app of each test would find this service.
mod __private {
    pub(crate) use outbox_runtime::__private::*;

    pub(crate) mod inventory {
        macro_rules! submit {
            ($registration:expr) => {
                const _: () = {
                    static COMPILED: &(dyn Sync + 'static) = &$registration;
                };
            };
        }
        pub(crate) use submit;
    }
}

#[domain_event(version = 1, key = "{order}", crate = "crate")]
struct Placed {
    order: i64,
    customer: String,
}

#[entity(crate = "crate")]
struct Line {
    id: String,
    note: Option<String>,
}

#[aggregate(events(Placed), crate = "crate")]
struct Order {
    id: i64,
    is_paid: bool,
    #[aggregate(json)]
    tags: Vec<String>,
    #[aggregate(children = "line", unordered)]
    lines: Vec<Line>,
    root: AggregateRoot,
}

#[saga(id = i64, events(Placed), crate = "crate")]
struct Fulfilment {
    cents: i64,
}

#[saga(consumer = "fulfilment", correlate = order, after_end = ignore, crate = "crate")]
impl Fulfilment {
    fn placed(_: &Placed, _: &mut SagaContext<Self>) -> Self {
        any()
    }

    #[timeout]
    fn not_paid(&mut self, _: &mut SagaContext<Self>) -> Next {
        any()
    }
}

fn any<T>() -> T {
    unreachable!("this crate is only compiled")
}

/// The attribute compiles it for each enabled database.
#[idempotent_handler(consumer = "all", key = "{event.order}", crate = "crate")]
async fn call_all<DB: Stores<Order>>(
    event: Envelope<Placed>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let mut order = uow.get::<Order>(&event.order).await?;
    uow.get_for_update::<Order>(any()).await;
    uow.get_many::<Order>(any()).await;
    uow.add(&mut order).await;
    uow.save(&mut order).await;
    uow.remove(&mut order).await;
    uow.raise(any::<Placed>());
    uow.reschedule_after(any::<Placed>(), any()).await;
    uow.cancel_scheduled::<Placed>(any()).await;
    uow.connection().await;
    let outbox = Outbox::<DB>::new("service", any());
    outbox.table_sql::<Order>();
    outbox.migrate().await;
    outbox.begin(any()).await?.commit().await;
    outbox.join(any(), any()).await?.rollback().await;
    outbox.begin_once::<String>(any(), any()).await;
    outbox.commit(any()).await;
    run_apps(&outbox).await;
    operate(&outbox).await;
    Ok(())
}

async fn run_apps<DB: Backend>(outbox: &Outbox<DB>) {
    let app = App::new(outbox.clone()).broker(InProcessBroker::new());
    if let Ok(running) = app.start().await {
        running.started().await;
        running.shutdown().await;
    }
    if let Ok(app) = TestApp::<DB>::start(any()).await {
        app.deliver::<Placed>(any()).await;
        app.handle_all().await;
        app.advance(any()).await;
        app.shutdown().await;
    }
    any::<Relay<DB>>().run_until(pending()).await;
    any::<Consumer<DB>>().run_until(pending()).await;
    any::<Cleaner<DB>>().clean_once().await;
}

async fn operate<DB: Backend>(outbox: &Outbox<DB>) {
    outbox.status().await;
    outbox.pause_consumer(any(), any()).await;
    outbox.resume_consumer(any(), any()).await;
    outbox.forget_consumer(any(), any()).await;
    let (parked, sagas) = any::<(DeadLetters, Sagas)>();
    parked.count(any()).await;
    parked.list(any(), any(), any()).await;
    parked.show(any::<ParkedId>()).await;
    sagas.list(any(), any(), any()).await;
    sagas.show(any(), any()).await;
    sagas.apply(any(), any(), any(), any()).await;
    any::<Run>().finish().await;
    any::<Republish>().finish(any()).await;
}
