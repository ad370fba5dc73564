//! Equal values of two tenants, and the switch of a running service.

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_runtime::{ContextError, IdempotencyKey, Once, OnceRequest};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::shop::*;

on_each_database!(
    #[slow(mysql)]
    two_tenants_with_equal_ids_run_the_whole_process,
    #[mysql]
    unique_values_count_once_for_all_tenants,
    #[mysql]
    work_without_a_tenant_is_refused,
    #[mysql]
    a_job_without_a_tenant_starts_work_for_each,
    #[mysql]
    a_saga_refuses_the_message_of_another_tenant,
    #[slow(mysql)]
    a_running_service_gets_tenants_and_repeats_nothing,
    #[mysql]
    a_redelivery_is_recognised_after_its_key_got_the_tenant,
    #[mysql]
    a_redelivery_is_recognised_if_an_old_instance_has_handled_it_since_the_start,
);

fn from<E: DomainEvent>(tenant: &str, event: E) -> Envelope<E> {
    let mut envelope = envelope(event);
    envelope
        .metadata
        .headers
        .insert("tenant".into(), tenant.into());
    envelope
}

async fn two_tenants_with_equal_ids_run_the_whole_process<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &outbox(&fixture, tenants());
    let start = time::OffsetDateTime::from_unix_timestamp(1_835_308_800).unwrap();
    assert_eq!(start.date().to_string(), "2028-02-28");
    let app = TestApp::start_at(app(outbox), start).await.unwrap();
    for tenant in ["blue", "green", "blue", "a/b@c"] {
        assert_eq!(place(outbox, of(tenant), 7).await.unwrap(), tenant);
    }
    let mut uow = outbox.begin(of("green")).await.unwrap();
    assert!(uow.cancel_scheduled::<ReminderDue>("7").await.unwrap());
    assert!(uow.cancel_recurring(&ReportDue { order: 7 }).await.unwrap());
    uow.commit().await.unwrap();
    app.advance(3 * DAY).await.unwrap();
    for placed in app.published::<Placed>().unwrap() {
        app.deliver(&placed).await.unwrap();
    }
    app.handle_all().await.unwrap();
    for tenant in ["blue", "a/b@c"] {
        assert_eq!(
            effects(&app, tenant),
            "booked charged invoiced refunded reminded reported"
        );
    }
    assert_eq!(effects(&app, "green"), "booked charged invoiced refunded");
    assert!(
        outbox
            .operations()
            .show_saga("shop.saga", "@blue/7")
            .await
            .is_ok()
    );

    let mut uow = outbox.begin(of("blue")).await.unwrap();
    uow.raise(Placed { order: 7 }).unwrap();
    assert!(matches!(
        uow.commit().await,
        Err(Error::DuplicateEvent { .. })
    ));
}

async fn unique_values_count_once_for_all_tenants<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &outbox(&fixture, tenants());
    let app = start(outbox).await;
    for (tenant, is_first) in [("blue", true), ("green", false)] {
        let mut uow = outbox.begin(of(tenant)).await.unwrap();
        uow.raise(VoucherUsed { code: 1 }).unwrap();
        assert_eq!(uow.commit().await.is_ok(), is_first);
        app.handle_all().await.unwrap();
    }
    app.deliver(&from("green", VoucherUsed { code: 1 }))
        .await
        .unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(
        [effects(&app, "blue"), effects(&app, "green")],
        ["redeemed", ""]
    );
}

async fn work_without_a_tenant_is_refused<DB: TestDatabase>(fixture: Fixture<DB>) {
    let strict = &outbox(&fixture, tenants());
    for context in [
        MessageContext::new(),
        of(" "),
        MessageContext::new().header("Tenant", "blue"),
    ] {
        let error = strict.begin(context.clone()).await.unwrap_err();
        assert!(matches!(
            error,
            Error::Context(ContextError::MissingTenant { .. })
        ));
        assert!(
            strict
                .statement(context)
                .raise(Paid { order: 1 })
                .build()
                .is_err()
        );
    }
    let error = strict.begin(of("blue ")).await.unwrap_err();
    assert!(matches!(
        error,
        Error::Context(ContextError::InvalidTenant { .. })
    ));
    let mut uow = strict.begin(nobody()).await.unwrap();
    assert_eq!(uow.tenant(), None);
    uow.connection().await.unwrap();
    uow.set_header("tenant", "green").unwrap();
    let late = uow.set_header("tenant", "blue");
    assert!(matches!(
        late,
        Err(Error::Context(ContextError::TenantTooLate))
    ));
    uow.rollback().await.unwrap();
    let request =
        OnceRequest::new("pay", "admin", &IdempotencyKey::new("k").unwrap(), &()).unwrap();
    let Once::New(mut claimed) = strict.begin_once::<()>(of("blue"), &request).await.unwrap()
    else {
        panic!("the key is new");
    };
    assert!(claimed.set_header("tenant", "green").is_err());
    claimed.rollback().await.unwrap();

    let app = start(strict).await;
    app.deliver(&envelope(ReminderDue { order: 1 }))
        .await
        .unwrap();
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(
        error.contains("the tenant header `tenant` is missing"),
        "{error}"
    );
    app.shutdown().await.unwrap();

    let app = start(&outbox(&fixture, tenants().default_tenant("blue"))).await;
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    app.handle_all().await.unwrap();
    assert_eq!(effects(&app, "blue"), "reminded");
}

#[domain_event(version = 1)]
pub struct DayEnded {}

#[idempotent_handler(consumer = "shop.day", key = "{message_id}", without_tenant)]
async fn end_day<DB: Backend>(_: Envelope<DayEnded>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    assert_eq!(uow.tenant(), None);
    for tenant in ["blue", "green"] {
        uow.raise_for_tenant(tenant, ReportDue { order: 1 })?;
    }
    uow.raise(Done {
        what: "ended".into(),
    })
}

async fn a_job_without_a_tenant_starts_work_for_each<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&outbox(&fixture, tenants().default_tenant("blue"))).await;
    app.deliver(&envelope(DayEnded {})).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(
        ["blue", "green", ""].map(|tenant| effects(&app, tenant)),
        ["reported", "reported", "ended"]
    );
}

async fn a_saga_refuses_the_message_of_another_tenant<DB: TestDatabase>(fixture: Fixture<DB>) {
    // The saga is from before the declaration, so it has stored no tenant.
    let old = start(&fixture.outbox).await;
    old.deliver(&envelope(Placed { order: 7 })).await.unwrap();
    old.handle_all().await.unwrap();
    old.shutdown().await.unwrap();
    let shared = tenants().default_tenant("blue").keep_shared_keys();
    let app = start(&outbox(&fixture, shared)).await;
    app.deliver(&from("green", Paid { order: 7 }))
        .await
        .unwrap();
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("belongs to another tenant"), "{error}");
}

/// The procedure of the book, with a rollback in between.
async fn a_running_service_gets_tenants_and_repeats_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let old = start(&fixture.outbox).await;
    place(&fixture.outbox, MessageContext::new(), 7)
        .await
        .unwrap();
    old.handle_all().await.unwrap();
    assert_eq!(effects(&old, ""), "booked charged invoiced");
    let placed = old.published::<Placed>().unwrap().remove(0);
    old.shutdown().await.unwrap();

    let switched = &outbox(
        &fixture,
        tenants()
            .default_tenant("blue")
            .separate_keys_except(["blue"]),
    );
    let new = start(switched).await;
    assert_eq!(place(switched, of("blue"), 7).await.unwrap(), "");
    new.deliver(&placed).await.unwrap();
    // Another message with the same key.
    new.deliver(&from("blue", ReminderDue { order: 8 }))
        .await
        .unwrap();
    new.handle_all().await.unwrap();
    assert_eq!(effects(&new, "blue"), "reminded");
    new.shutdown().await.unwrap();

    let old = start(&fixture.outbox).await;
    old.deliver(&envelope(ReminderDue { order: 8 }))
        .await
        .unwrap();
    old.handle_all().await.unwrap();
    assert_eq!(effects(&old, ""), "");
    old.shutdown().await.unwrap();

    let new = start(switched).await;
    assert_eq!(place(switched, of("green"), 7).await.unwrap(), "green");
    new.handle_all().await.unwrap();
    new.advance(3 * DAY).await.unwrap();
    let effects = |tenant| effects(&new, tenant).replace(" reported", "");
    assert_eq!(effects("blue"), "refunded reminded");
    assert_eq!(
        effects("green"),
        "booked charged invoiced refunded reminded"
    );
}

async fn a_redelivery_is_recognised_after_its_key_got_the_tenant<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let shared = start(&outbox(&fixture, tenants().keep_shared_keys())).await;
    let reminders = ["blue", "green"].map(|tenant| from(tenant, ReminderDue { order: 1 }));
    let placed = from("blue", Placed { order: 7 });
    shared.deliver(&placed).await.unwrap();
    for reminder in &reminders {
        shared.deliver(reminder).await.unwrap();
    }
    shared.handle_all().await.unwrap();
    shared.advance(3 * DAY).await.unwrap();
    assert_eq!(effects(&shared, "green"), "");
    let wanted = shared.published::<PaymentWanted>().unwrap().remove(0);
    shared.shutdown().await.unwrap();

    let builder = Outbox::builder("test", fixture.pool.clone()).tenants(tenants());
    let declared = builder.accept_change("shared keys").build().unwrap();
    let separate = start(&declared).await;
    let _web = app(&declared)
        .without_relay()
        .without_consumers()
        .start()
        .await
        .unwrap();
    separate.deliver(&placed).await.unwrap();
    separate.deliver(&wanted).await.unwrap();
    for reminder in &reminders {
        separate.deliver(reminder).await.unwrap();
    }
    separate.handle_all().await.unwrap();
    assert_eq!(
        [effects(&separate, "blue"), effects(&separate, "green")],
        ["", "reminded"]
    );
    assert_eq!(fixture.number("SELECT count(*) FROM inbox_saga").await, 1);
    assert_eq!(fixture.number("SELECT count(*) FROM inbox_call").await, 1);
}

async fn a_redelivery_is_recognised_if_an_old_instance_has_handled_it_since_the_start<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let new = start(&outbox(&fixture, tenants())).await;
    let reminder = from("blue", ReminderDue { order: 1 });
    new.deliver(&reminder).await.unwrap();
    new.handle_all().await.unwrap();
    // The row that an old instance writes.
    fixture
        .run_sql(
            "UPDATE inbox_message SET idempotency_key = replace(idempotency_key, '@blue/', '')",
        )
        .await;
    new.deliver(&reminder).await.unwrap();
    new.handle_all().await.unwrap();
    assert_eq!(effects(&new, "blue"), "reminded");
}
