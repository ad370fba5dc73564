//! Listings of the chapter on concurrent edits.

use axum::Router;
use axum::extract::{Path, State as WebState};
use axum::response::IntoResponse;
use axum::routing::get;
use outbox_runtime::prelude::*;
use reqwest::Client;
use sqlx::Postgres;

#[aggregate(table = "articles")]
pub struct Article {
    id: i64,
    text: String,
    root: AggregateRoot,
}

// ANCHOR: endpoints
use outbox_runtime::{IfMatch, axum::etag};

async fn show(
    WebState(outbox): WebState<Outbox<Postgres>>,
    context: MessageContext,
    Path(id): Path<i64>,
) -> Result<impl IntoResponse> {
    let article = outbox.begin(context).await?.get::<Article>(&id).await?;
    Ok((etag(article.root().version()), article.text))
}

async fn edit(
    WebState(outbox): WebState<Outbox<Postgres>>,
    context: MessageContext,
    Path(id): Path<i64>,
    seen: IfMatch,
    text: String,
) -> Result<()> {
    let change = |article: &mut Article| article.text = text;
    outbox
        .execute(context, (&id, seen.accept_weak()), change)
        .await
}
// ANCHOR_END: endpoints

async fn edit_with_tag(
    WebState(outbox): WebState<Outbox<Postgres>>,
    context: MessageContext,
    Path(id): Path<i64>,
    seen: IfMatch,
    text: String,
) -> Result<impl IntoResponse> {
    // ANCHOR: tag
    outbox
        .transact(context, async |uow| {
            let mut article = uow.get_if_match::<Article>(&id, seen.accept_weak()).await?;
            article.text = text;
            uow.save(&mut article).await?;
            Ok(etag(article.root().version()))
        })
        .await
    // ANCHOR_END: tag
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn only_an_edit_of_the_current_version_is_stored() -> Result<(), Box<dyn std::error::Error>> {
    let tables = "CREATE TABLE articles (id bigint PRIMARY KEY, text text NOT NULL, version bigint NOT NULL);
        INSERT INTO articles VALUES (1, 'first', 1), (2, 'second', 1)";
    let outbox = Outbox::new("wiki", book_listings::postgres("edits", tables).await);
    outbox.migrate().await?;
    let router = Router::new()
        .route("/{id}", get(show).put(edit_with_tag).patch(edit))
        .with_state(outbox);
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let (address, client) = (
        listener.local_addr()?,
        Client::builder().no_proxy().build()?,
    );
    tokio::spawn(axum::serve(listener, router).into_future());
    let cases: [(i64, &[&str], u16, Option<&str>); 12] = [
        (1, &[r#""1""#], 200, Some(r#""2""#)),
        (1, &[r#""1""#], 412, None),
        (2, &[r#""1""#], 200, Some(r#""2""#)),
        (1, &[r#""a,b", "9""#, r#""2""#], 200, Some(r#""3""#)),
        (1, &["*"], 200, Some(r#""4""#)),
        (1, &[r#"W/"3""#], 412, None),
        (2, &[r#"W/"2""#], 200, Some(r#""3""#)),
        (2, &[r#""3-gzip""#], 200, Some(r#""4""#)),
        (1, &[""], 412, None),
        (1, &["4"], 400, None),
        (1, &[], 428, None),
        (3, &["*"], 404, None),
    ];
    for (id, lines, status, tag) in cases {
        let mut request = client.put(format!("http://{address}/{id}"));
        for line in lines {
            request = request.header("if-match", *line);
        }
        let response = request.body(lines.concat()).send().await?;
        let new_tag = response.headers().get("etag").map(|tag| tag.to_str());
        assert_eq!(
            (response.status().as_u16(), new_tag.transpose()?),
            (status, tag),
            "{lines:?}"
        );
    }
    let shown = client.get(format!("http://{address}/1")).send().await?;
    assert_eq!(shown.headers()["etag"], r#""4""#);
    assert_eq!(shown.text().await?, "*");
    for status in [200, 412] {
        let request = client.patch(format!("http://{address}/1"));
        let response = request.header("if-match", r#"W/"4""#).send().await?;
        assert_eq!(response.status(), status);
    }
    Ok(())
}
