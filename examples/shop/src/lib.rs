pub mod billing;
pub mod db;
pub mod mail;
pub mod nightly;
pub mod order;
pub mod payment;
pub mod web;

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;

pub fn app(outbox: &db::Outbox) -> anyhow::Result<App<sqlx::Postgres>> {
    let seconds = std::env::var("SECONDS_TO_PAY").map_or(Ok(3600), |text| text.parse())?;
    let each_night = Cron::new("30 23 * * *", "Europe/Berlin")?;
    Ok(App::new(outbox.clone())
        .state(outbox.clone())
        .state(mail::Mailer("mail".into()))
        .state(payment::TimeToPay(Duration::from_secs(seconds)))
        .recurring("end-day", each_night, nightly::DayEnded {}))
}
