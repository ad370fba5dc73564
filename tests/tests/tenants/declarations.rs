//! No declaration of tenants makes stored keys stop matching, unless the program accepts that.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest, Tenants};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::shop::*;

on_each_database!(
    #[ci(all)]
    shared_keys_stop_each_start_and_commit_until_they_are_named,
    #[ci(all)]
    each_change_of_the_keys_must_be_accepted,
    a_process_without_the_declaration_answers_no_request,
    the_default_stays_valid_after_a_rolled_back_first_use,
    a_mark_that_changes_stored_keys_must_be_accepted,
);

/// The arguments of `accept_change` in a refusal.
fn refused<T>(result: Result<T, impl ToString>) -> Vec<String> {
    let text = result.err().map(|error| error.to_string());
    let calls = text
        .iter()
        .flat_map(|text| text.split(".accept_change(\"").skip(1));
    let ids = Vec::from_iter(calls.map(|rest| rest.split('"').take(1).collect()));
    assert_eq!(ids.is_empty(), text.is_none(), "{text:?}");
    ids
}

/// The only stored key is that of a request, whose hash does not show whether it has the tenant.
async fn shared_keys_stop_each_start_and_commit_until_they_are_named<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let key = IdempotencyKey::new("1").unwrap();
    let request = OnceRequest::new("pay", "admin", &key, &()).unwrap();
    let pay = async |outbox: &Outbox<DB>| match outbox.begin_once(of("blue"), &request).await? {
        Once::Done(_) => Ok(false),
        Once::New(uow) => uow.commit(true).await,
    };
    // Like version 0.1.28, it stores no declaration.
    assert!(pay(&fixture.outbox).await.unwrap());

    let new = &outbox(&fixture, tenants());
    assert_eq!(refused(new.migrate().await), ["shared keys"]);
    assert_eq!(refused(new.check_migrations().await), ["shared keys"]);
    assert_eq!(refused(new.begin(of("blue")).await), ["shared keys"]);
    assert_eq!(refused(pay(new).await), ["shared keys"]);
    let started = app(new).database_broker().start().await;
    assert_eq!(refused(started), ["shared keys"]);
    let mut transaction = fixture.pool.begin().await.unwrap();
    let raised = new.raise_in(&mut transaction, of("blue"), Placed { order: 1 });
    assert_eq!(refused(raised.await), ["shared keys"]);
    transaction.commit().await.unwrap();
    let statement = |outbox: &Outbox<DB>| {
        outbox
            .statement(of("blue"))
            .raise(Placed { order: 1 })
            .build()
    };
    let error = statement(new).unwrap_err().to_string();
    assert!(error.contains("`Outbox::check_migrations`"), "{error}");
    assert_eq!(fixture.events().await, 0);

    let kept = &outbox(&fixture, tenants().keep_shared_keys());
    assert!(statement(kept).is_ok());
    assert!(!pay(kept).await.unwrap());
    // A service that has run with this call starts as before, and can then leave it out.
    let named = outbox(&fixture, tenants().separate_keys());
    named.migrate().await.unwrap();
    new.check_migrations().await.unwrap();
    assert!(statement(new).is_ok());
}

async fn each_change_of_the_keys_must_be_accepted<DB: TestDatabase>(fixture: Fixture<DB>) {
    let except = |listed: &[&str]| tenants().separate_keys_except(listed.to_vec());
    let migrate = async |declared: Tenants| refused(outbox(&fixture, declared).migrate().await);
    let shared = outbox(&fixture, tenants().keep_shared_keys());
    shared.migrate().await.unwrap();
    for (tenant, order) in [("blue", 1), ("green", 2)] {
        let mut uow = shared.begin(of(tenant)).await.unwrap();
        uow.raise(Placed { order }).unwrap();
        uow.commit().await.unwrap();
    }
    assert_eq!(migrate(tenants()).await, ["shared keys"]);
    assert_eq!(migrate(tenants().separate_keys()).await, ["shared keys"]);
    assert_eq!(
        migrate(except(&["blue"])).await,
        ["keys of the tenant green"]
    );
    let web = outbox(&fixture, except(&["green"]));
    assert_eq!(
        refused(web.begin(of("red")).await),
        ["keys of the tenant blue"]
    );

    assert_eq!(migrate(except(&["blue", "green"])).await, [""; 0]);
    assert_eq!(
        migrate(except(&["blue", "red"])).await,
        ["keys of the tenant green", "keys of the tenant red"]
    );
    let builder = Outbox::builder("test", fixture.pool.clone()).tenants(except(&["blue"]));
    let accepted = builder.accept_change("keys of the tenant green");
    accepted.build().unwrap().migrate().await.unwrap();
    assert_eq!(migrate(except(&["blue"])).await, [""; 0]);
    assert_eq!(migrate(tenants().keep_shared_keys()).await, [""; 0]);

    let never_shared = "DELETE FROM outbox_release WHERE declared = 'null'";
    fixture.run_sql(never_shared).await;
    assert_eq!(
        migrate(tenants().keep_shared_keys()).await,
        ["separate keys"]
    );
    let undeclared = TestApp::start(app(&fixture.outbox)).await;
    assert_eq!(refused(undeclared), ["separate keys"]);
}

async fn a_process_without_the_declaration_answers_no_request<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let key = IdempotencyKey::new("1").unwrap();
    let request = OnceRequest::new("pay", "admin", &key, &()).unwrap();
    let declared = outbox(&fixture, tenants());
    let Once::New(uow) = declared.begin_once(of("blue"), &request).await.unwrap() else {
        panic!("the request is new");
    };
    uow.commit(7).await.unwrap();

    // A tool that only migrates needs no declaration.
    fixture.outbox.migrate().await.unwrap();
    for tenant in ["blue", "green"] {
        let begun = fixture.outbox.begin_once::<i32>(of(tenant), &request).await;
        assert_eq!(refused(begun), ["separate keys"]);
    }
}

/// The declaration is stored in the user's transaction, in which a second call finds it.
async fn the_default_stays_valid_after_a_rolled_back_first_use<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let web = outbox(&fixture, tenants());
    for commits in [false, true] {
        let mut transaction = fixture.pool.begin().await.unwrap();
        for order in [1, 2] {
            let raised = web.raise_in(&mut transaction, of("blue"), Placed { order });
            raised.await.unwrap();
        }
        match commits {
            true => transaction.commit().await.unwrap(),
            false => transaction.rollback().await.unwrap(),
        }
    }
    outbox(&fixture, tenants()).migrate().await.unwrap();
    assert_eq!(fixture.events().await, 2);
}

async fn a_mark_that_changes_stored_keys_must_be_accepted<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = outbox(&fixture, tenants());
    outbox.migrate().await.unwrap();
    let mut uow = outbox.begin(of("blue")).await.unwrap();
    uow.raise(VoucherUsed { code: 1 }).unwrap();
    uow.commit().await.unwrap();
    let mark = r#""is_unique_across_tenants":"#;
    let earlier = format!(
        "UPDATE outbox_release SET hash = 'earlier', declared = replace(declared, '{mark}true', '{mark}false')
         WHERE crate_name = 'tenants'"
    );
    fixture.run_sql(&earlier).await;
    assert_eq!(
        refused(outbox.migrate().await),
        [
            "unique_across_tenants of VoucherUsed",
            "unique_across_tenants of shop.voucher"
        ]
    );
}
