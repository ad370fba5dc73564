//! A service that mounts the console below a prefix, and a client for it.

use std::collections::{BTreeMap, VecDeque};

use axum::Router;
use axum::extract::OriginalUri;
use axum::http::request::Parts;
use outbox_console::{Access, Console};
use reqwest::RequestBuilder;
use reqwest::header::HeaderMap;
use tokio::net::TcpListener;

use crate::scene::MARKUP;

pub struct Site {
    pub origin: String,
}

#[derive(Debug)]
pub struct Page {
    pub status: u16,
    pub headers: HeaderMap,
    pub html: String,
}

/// Returns the origin of the server.
pub async fn serve(router: Router) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let origin = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, router).into_future());
    origin
}

pub fn client() -> reqwest::Client {
    let builder = reqwest::Client::builder().no_proxy();
    (builder.redirect(reqwest::redirect::Policy::none()).build()).unwrap()
}

pub async fn send(request: RequestBuilder) -> Page {
    let response = request.send().await.unwrap();
    Page {
        status: response.status().as_u16(),
        headers: response.headers().clone(),
        html: response.text().await.unwrap(),
    }
}

impl Site {
    /// The prefix names the user's role.
    pub async fn start(console: Console) -> Self {
        let console = console.access(|request: &Parts| {
            let uri = request.extensions.get::<OriginalUri>().unwrap();
            match uri.path().split('/').nth(2).unwrap() {
                "support" => Access::view().without_payloads(),
                "viewer" => Access::view(),
                "operator" => Access::operate("ada"),
                "markup" => Access::operate(MARKUP),
                _ => Access::none(),
            }
        });
        let router = Router::new().nest_service("/tools/{role}/outbox", console.into_router());
        let origin = serve(router).await;
        Self { origin }
    }

    pub fn url(&self, role: &str, link: &str) -> String {
        format!("{}/tools/{role}/outbox/{link}", self.origin)
    }

    pub async fn get_as(&self, role: &str, link: &str) -> Page {
        send(client().get(self.url(role, link))).await
    }

    pub async fn get(&self, link: &str) -> Page {
        self.get_as("operator", link).await
    }

    /// A form without the headers that a browser adds.
    pub fn form(&self, role: &str, link: &str, fields: &[(&str, &str)]) -> RequestBuilder {
        let mut form = form_urlencoded::Serializer::new(String::new());
        (client().post(self.url(role, link))).body(form.extend_pairs(fields).finish())
    }

    pub async fn post_as(&self, role: &str, link: &str, fields: &[(&str, &str)]) -> Page {
        send((self.form(role, link, fields)).header("sec-fetch-site", "same-origin")).await
    }

    pub async fn post(&self, link: &str, fields: &[(&str, &str)]) -> Page {
        self.post_as("operator", link, fields).await
    }

    /// Opens the dry run of a change, and confirms it.
    pub async fn confirm(&self, link: &str) -> Page {
        let dry_run = self.get(link).await;
        let target = dry_run.check(200, &["Dry run"]).form_target();
        self.post(&target, &[("reason", "ticket 17")]).await
    }

    /// All pages that an operator reaches from the overview, by their links.
    pub async fn crawl(&self) -> BTreeMap<String, Page> {
        let (mut pages, mut open) = (BTreeMap::new(), VecDeque::from(["overview".to_owned()]));
        while let Some(link) = open.pop_front() {
            // Tabs would multiply the pages.
            if pages.contains_key(&link) || link.contains("refresh=") || link.contains("window=") {
                continue;
            }
            let page = self.get_as("markup", &link).await;
            open.extend(page.links().filter(|link| !link.starts_with('#')));
            pages.insert(link, page);
            assert!(pages.len() < 500, "{:#?}", pages.keys());
        }
        pages
    }
}

impl Page {
    #[track_caller]
    pub fn check(&self, status: u16, parts: &[&str]) -> &Self {
        assert_eq!(self.status, status, "{}", self.html);
        for part in parts {
            assert!(self.html.contains(part), "no {part:?} in {}", self.html);
        }
        self
    }

    pub fn links(&self) -> impl Iterator<Item = String> {
        self.values(" href=\"")
    }

    #[track_caller]
    pub fn link(&self, part: &str) -> String {
        let found = self.links().find(|link| link.contains(part));
        found.unwrap_or_else(|| panic!("no link with {part:?} in {}", self.html))
    }

    #[track_caller]
    pub fn form_target(&self) -> String {
        self.values("method=\"post\" action=\"").next().unwrap()
    }

    /// The values of the attribute that `start` opens.
    pub fn values(&self, start: &str) -> impl Iterator<Item = String> {
        let rests = self.html.split(start).skip(1);
        rests.map(|rest| rest.split('"').next().unwrap().replace("&amp;", "&"))
    }
}
