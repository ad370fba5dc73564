//! Runs the shop in shadow mode, with one planted difference of each kind.

use std::time::{Duration, SystemTime};

use anyhow::{Context, Result, bail};
use sqlx::Pool;
use tokio::time::{sleep, timeout};

use crate::compare::{Kind, Report, ReportOptions, micros, record};
use crate::database::ShopDb;
use crate::shop::{ItemAdded, Mode, Shop};
use crate::streams::{DIRECT_STREAM, NAMESPACE};

const EVENTS: u32 = 100;
const ORDERS: u32 = 10;

/// Runs shop, relay and recorder. Returns the report and the beginning of shadow mode.
pub async fn run<DB: ShopDb>(pool: &Pool<DB>, broker_url: &str) -> Result<(Report, i64)> {
    if (DIRECT_STREAM, NAMESPACE) != ("shop-direct", "shop") {
        bail!("the demo would publish made-up events to your streams; use `record` and `report`");
    }
    let shop = Shop::open(pool.clone(), broker_url).await?;
    DB::create_comparison_tables(pool).await?;
    let relay = shop.relay()?.start().await?;
    let options = begin_shadow_mode(&shop).await?;
    publish_with_differences(&shop).await?;
    let complete = async {
        loop {
            let report = Report::read(pool, &options).await?;
            // The missing and the extra event are in one stream.
            if report.compared + 2 >= EVENTS.into() && report.in_flight == 0 {
                return anyhow::Ok(report);
            }
            sleep(Duration::from_millis(200)).await;
        }
    };
    let report = tokio::select! {
        report = timeout(Duration::from_secs(120), complete) => report,
        Err(error) = record(pool, broker_url) => return Err(error),
    };
    relay.shutdown().await?;
    let report = report.context("the events were not recorded within 120 s")??;
    Ok((report, options.since))
}

/// Publishes 20 events as a rolling deployment from direct to shadow mode does. Returns options that skip them.
pub async fn begin_shadow_mode<DB: ShopDb>(shop: &Shop<DB>) -> Result<ReportOptions> {
    for mode in [Mode::Direct, Mode::Shadow] {
        for order in 0..ORDERS {
            shop.add_item(mode, &format!("order-{order}"), 500).await?;
        }
    }
    let stream = shop.jetstream.get_stream(DIRECT_STREAM).await?;
    let last = SystemTime::from(stream.cached_info().state.last_timestamp);
    Ok(ReportOptions {
        since: micros(last.into()) + 1,
        grace: 0,
        ignore: vec!["at".to_owned()],
    })
}

/// Publishes 100 events. Returns kind and key of each planted difference.
pub async fn publish_with_differences<DB: ShopDb>(shop: &Shop<DB>) -> Result<Vec<(Kind, String)>> {
    let (mut planted, mut delayed) = (Vec::new(), String::new());
    for number in 0..EVENTS {
        let event = ItemAdded::new(&format!("order-{}", number % ORDERS), 1_000);
        let mut changed = event.clone();
        changed.item.cents += 1;
        let body = |event: &ItemAdded| event.direct_message().to_string();
        // The mode of the commit, the direct messages, and the expected finding.
        let (mode, messages, kind) = match number {
            // A code path that does not write to the outbox.
            10 => (Mode::Direct, vec![body(&event)], Some(Kind::Missing)),
            // A crash between commit and publishing.
            20 => (Mode::Shadow, vec![], Some(Kind::Extra)),
            30 => (Mode::Shadow, vec![body(&changed)], Some(Kind::Different)),
            40 => {
                let messages = vec![body(&event), body(&changed)];
                (Mode::Shadow, messages, Some(Kind::Conflicting))
            }
            50 => {
                let position = shop.publish("<html>").await?;
                planted.push((Kind::Unreadable, format!("position {position}")));
                (Mode::Shadow, vec![body(&event)], None)
            }
            // A slow instance publishes after later events of the order.
            60 => {
                delayed = body(&event);
                (Mode::Shadow, vec![], Some(Kind::OutOfOrder))
            }
            90 => (Mode::Shadow, vec![body(&event), delayed.clone()], None),
            // A retry and other whitespace are not differences.
            70 => (Mode::Shadow, vec![body(&event), body(&event)], None),
            80 => {
                let indented = format!("{:#}\r\n", event.direct_message());
                (Mode::Shadow, vec![indented], None)
            }
            _ => (Mode::Shadow, vec![body(&event)], None),
        };
        shop.commit(mode, &event).await?;
        for message in messages {
            shop.publish(message).await?;
        }
        planted.extend(kind.map(|kind| (kind, event.event_id)));
    }
    planted.sort();
    Ok(planted)
}
