//! The server for one user on loopback.

use outbox_console::{Access, Console, LocalServer, LocalServerError};

use crate::site::{client, send};

#[tokio::test]
async fn only_its_token_on_a_loopback_name_has_access() {
    let fixture = outbox_tests::sqlite().await;
    let bind = |port| LocalServer::bind(port, Console::new(&fixture.outbox), Access::view());
    let (server, other) = (bind(0).await.unwrap(), bind(0).await.unwrap());
    let url = reqwest::Url::parse(server.url()).unwrap();
    let other_token = other.url().split('/').nth(3).unwrap();
    assert_eq!((url.host_str(), other_token.len()), (Some("127.0.0.1"), 32));
    assert!(!format!("{other:?}").contains(other_token));
    let in_use = bind(url.port().unwrap()).await;
    assert!(matches!(in_use, Err(LocalServerError::Bind { .. })));
    tokio::spawn(server.run_until(std::future::pending()));

    let get =
        |link: &str, host: &str| send(client().get(url.join(link).unwrap()).header("host", host));
    get("overview", "localhost:9")
        .await
        .check(200, &["No problems"]);
    get("overview", "[::1]:9").await.check(200, &[]);
    for host in [
        "other.example",
        "localhost.other.example",
        "127.0.0.1.other.example:9",
    ] {
        get("overview", host).await.check(403, &[]);
    }
    for link in [
        "/",
        "/overview",
        "/x/style.css",
        &format!("/{other_token}/overview"),
    ] {
        get(link, "localhost").await.check(403, &[]);
    }
}
