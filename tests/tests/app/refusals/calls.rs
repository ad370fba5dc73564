//! External calls that no handler names.

use std::convert::identity;

use outbox_runtime::prelude::*;

use super::{assert_problems, handlers};

#[domain_event(version = 1, name = "calls.asked")]
struct Asked {}

#[domain_event(version = 1, name = "calls.other")]
struct Other {}

#[external_call(name = "calls.forgotten", on_unknown = repeat)]
async fn forgotten(_: &Asked) -> Result<(), CallError> {
    Ok(())
}

// The name is the same, as after copying a call.
#[external_call(name = "calls.forgotten", on_unknown = repeat)]
async fn named(_: &Asked) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "calls.elsewhere", on_unknown = repeat, without_handler)]
async fn elsewhere(_: &Asked) -> Result<(), CallError> {
    Ok(())
}

handlers! {
    with_after(Asked, consumer = "calls.after", key = "{message_id}", after = named);
    without_after(Asked, consumer = "calls.plain", key = "{message_id}");
    of_other_event(Other, consumer = "calls.other", key = "{message_id}");
}

#[tokio::test]
async fn a_call_without_a_handler_stops_the_apps_that_would_make_it() {
    let expected = ["calls::forgotten` is never made"];
    assert_problems(&["calls.forgotten"], identity, &expected).await;
    assert_problems(&["calls.plain"], identity, &expected).await;
}

#[tokio::test]
async fn other_apps_start_beside_a_call_without_a_handler() {
    let others = &["calls.after", "calls.other", "calls.elsewhere"];
    assert_problems(others, identity, &[]).await;
    assert_problems(&["calls.forgotten"], App::without_consumers, &[]).await;
}
