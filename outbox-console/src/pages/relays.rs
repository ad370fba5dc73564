use maud::{Html, html};
use outbox_runtime::inspect::{InstanceStatus, Status, text};

use super::messages::of_consumer;
use super::overview::pending;
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, badge, table, with_code};
use crate::html::values::{or_dash, rate, status_count};
use crate::link::Page;
use crate::request::Request;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let services = request.each(|outbox| async move { Ok(outbox.status().await?) });
    let body = parts::cards(request, &services.await?, |service, status: &Status| {
        let relay = &status.relay;
        let instances = status.instances.iter();
        let is_running = |owner| {
            instances
                .clone()
                .any(|it| it.owner == owner && it.expired_for.is_none())
        };
        let free = status
            .shards
            .iter()
            .filter(|it| !it.owner.is_some_and(is_running))
            .count();
        let events = Page::Events.of(service).with("state", "pending");
        let parked = of_consumer(Page::Messages.of(service).with("state", "parked"), None);
        html! {
            dl.numbers {
                div { dt { "Pending" } dd { a href=(events) { (pending(status)) } } }
                div { dt { "Oldest" } dd { (or_dash(relay.oldest_age.map(text::duration))) } }
                div { dt { "Published" } dd { (rate(relay.per_second)) } }
                div { dt { "Parked" } dd { a href=(parked) { (status_count(relay.parked.total)) } } }
                div { dt { "Shards without a relay" } dd.bad[free > 0] { (free) } }
            }
            (table(["Process", "Role", "Owns", "State"], instances.map(|it| row(status, it)), "No instance runs."))
        }
    });
    Ok(View::new("Relays and instances", body))
}

fn row(status: &Status, instance: &InstanceStatus) -> [Html; 4] {
    let shards = status.shards.iter();
    let shards = shards.filter(|shard| shard.owner == Some(instance.owner));
    let owns = match (shards.count(), instance.partitions) {
        (0, 0) => None,
        (0, partitions) => Some(format!("{partitions} partition(s)")),
        (shards, _) => Some(format!("{shards} shard(s)")),
    };
    [
        html! { (instance.process) },
        html! { (instance.role) },
        or_dash(owns),
        html! {
            @match instance.expired_for {
                Some(time) => { (badge(Tone::Bad, "lease expired")) small { (text::duration(time)) " ago" } },
                None if instance.health.is_empty() => (badge(Tone::Good, "running")),
                None => { (badge(Tone::Warn, "degraded")) @for reason in &instance.health { small { (with_code(reason)) } } },
            }
        },
    ]
}
