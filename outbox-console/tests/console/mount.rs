//! The listing of the book.

// ANCHOR: mount
use axum::Router;
use axum::http::request::Parts;
use outbox_console::{Access, Console};
use outbox_runtime::{Backend, Outbox};

/// Your middleware authenticates the user, and adds this to the request's extensions.
#[derive(Clone)]
enum Role {
    OnCall(String),
    Support,
}

fn routes<DB: Backend>(outbox: &Outbox<DB>) -> Router {
    let console = Console::new(outbox).access(|request: &Parts| match request.extensions.get() {
        Some(Role::OnCall(name)) => Access::operate(name),
        Some(Role::Support) => Access::view().without_payloads(),
        None => Access::none(),
    });
    Router::new().nest_service("/outbox", console.into_router())
}
// ANCHOR_END: mount

#[tokio::test]
async fn the_role_comes_from_the_services_middleware() {
    let fixture = outbox_tests::sqlite().await;
    for (role, status, text) in [
        (Some(Role::OnCall("ada".to_owned())), 200, ">ada<"),
        (Some(Role::Support), 200, "view only"),
        (None, 403, "no access"),
    ] {
        let mut router = routes(&fixture.outbox);
        if let Some(role) = role {
            router = router.layer(axum::Extension(role));
        }
        let url = format!("{}/outbox/overview", crate::site::serve(router).await);
        let page = crate::site::send(crate::site::client().get(url)).await;
        page.check(status, &[text]);
    }
}
