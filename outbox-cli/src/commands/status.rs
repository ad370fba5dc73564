use std::time::Duration;

use anyhow::Result;
use indicatif::HumanCount;
use outbox_runtime::inspect::{
    ConsumerStatus, Finding, HandlerState, InstanceStatus, ParkedCounts, RunningMessage, Status,
};
use serde::Serialize;

use super::consumers::{write_backlogs, write_readers};
use super::messages::final_failures;
use crate::args::BrokerArgs;
use crate::database::Database;
use crate::database::other_outboxes::{OtherOutboxes, describe};
use crate::errors::{broker_failed, in_time};
use crate::output::{self, Report, Severity, Text, duration, or_dash, redraw, time};
use crate::session::Session;

/// Maximum number of running messages in the text.
const MAX_RUNNING: usize = 20;
/// Maximum number of causes of final failures in the text.
const MAX_FINAL_CAUSES: usize = 5;

#[derive(clap::Args)]
#[command(after_help = "Exit codes:
  0  no problems
  1  dead, failing or stalled messages, unknown calls, overdue sagas, missing or paused consumers, late readers, degraded or crashed instances, more than --max-unread messages at the broker, an unused outbox whose service has other tables
  2  a database or the broker can't be queried; events are pending without a relay, or longer than --max-age; a consumer is later than --max-age; an incident is open")]
pub(crate) struct Args {
    /// Repeat until Ctrl-C
    #[arg(short, long)]
    watch: bool,
    /// The pause between two rounds of --watch
    #[arg(long, value_name = "TIME", default_value = "2s", value_parser = crate::args::parse_duration)]
    interval: Duration,
    /// An older pending event, or a longer delay of a consumer, is critical
    #[arg(long, value_name = "AGE", default_value = "5m", value_parser = crate::args::parse_duration)]
    max_age: Duration,
    /// With --broker, more unread messages of a consumer group are a warning
    #[arg(long, value_name = "N", default_value_t = 10_000)]
    max_unread: u64,
    #[command(flatten)]
    broker: BrokerArgs,
}

#[derive(Serialize)]
struct Overview {
    #[serde(skip)]
    service: String,
    severity: Severity,
    findings: Vec<Finding>,
    #[serde(flatten)]
    status: Status,
    /// `None` if the broker was not queried, `Some(None)` if it has no number.
    unread: Option<Option<u64>>,
    /// Other outboxes that may be this service's. A new service often can't read those of its neighbours, so they are
    /// not a finding.
    #[serde(skip)]
    unknown_outboxes: Option<String>,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        self.broker.validate()?;
        loop {
            let report = session.each(|database| self.read(database)).await?;
            if !self.watch {
                return session.print(&report);
            }
            if !redraw(&report, session.json)? {
                return Ok(report.severity());
            }
            tokio::time::sleep(self.interval).await;
        }
    }

    async fn read(&self, database: &Database) -> Result<Overview> {
        let outbox = in_time(database.open_without_warning()).await?;
        let mut status = in_time(outbox.status()).await?;
        let mut findings = Vec::new();
        let mut unread = None;
        let broker = self.broker.open_for(database).await?;
        if let Some((broker, subscription)) = broker.zip(status.subscription()) {
            match in_time(broker.unread(&subscription)).await {
                Ok(messages) => unread = Some(messages),
                Err(error) => findings.push(broker_failed(&error)),
            }
        }
        if let Some(messages) = unread.flatten() {
            status.add_unread(messages);
        }
        findings.extend(status.findings(self.max_age));
        let others = OtherOutboxes::find(&outbox).await;
        findings.extend(others.own);
        if let Some(messages) = unread.flatten().filter(|&n| n > self.max_unread) {
            findings.push(Finding::warning(
                "consumer_behind",
                format!("{} message(s) wait at the broker", HumanCount(messages)),
                "if the number does not fall with `--watch`, start more instances or speed up the handlers",
            ));
        }
        Ok(Overview {
            service: database.name.clone(),
            severity: Severity::of(&findings),
            findings,
            status,
            unread,
            unknown_outboxes: describe(&others.unknown),
        })
    }
}

impl Report for Overview {
    fn write(&self, text: &mut Text) {
        let Status {
            consumers,
            instances,
            final_failures: failures,
            ..
        } = &self.status;
        text.findings(&self.findings);
        if !failures.is_empty() {
            text.line(format!(
                "note: {}; see below",
                final_failures::summary(failures)
            ));
        }
        if let Some(others) = &self.unknown_outboxes {
            text.line(format!("note: {others}"));
        }
        text.line("");
        text.fields(self.numbers());
        let is_shown = |one: &&ConsumerStatus| {
            one.state() != Some(HandlerState::Ended) || one.parked.total > 0 || one.paused.is_some()
        };
        let rows: Vec<_> = consumers
            .iter()
            .filter(is_shown)
            .map(consumer_row)
            .collect();
        if !rows.is_empty() {
            text.line("");
            text.table(["consumer", "state", "handled", "parked", "delay"], rows);
        }
        write_backlogs(consumers, text);
        self.write_running(text);
        write_readers(&self.status.readers, text);
        if !instances.is_empty() {
            text.line("");
            let rows = instances.iter().map(|one| self.instance_row(one));
            text.table(["host:pid", "role", "owns", "state"], rows);
        }
        final_failures::write(failures, MAX_FINAL_CAUSES, &self.service, text);
    }

    fn severity(&self) -> Severity {
        self.severity
    }
}

impl Overview {
    fn numbers(&self) -> Vec<(&'static str, String)> {
        let Status { relay, calls, .. } = &self.status;
        let mut backlog = HumanCount(relay.pending).to_string();
        if relay.max_pending > relay.pending {
            backlog += &format!(" to {}", HumanCount(relay.max_pending));
        }
        backlog += " pending";
        if let Some(age) = relay.oldest_age {
            backlog += &format!(", the oldest for {}", duration(age));
        }
        let mut published = format!("{:.2}/s published", relay.per_second);
        if relay.parked.total > 0 {
            published += &format!(", parked: {}", parked(&relay.parked));
        }
        let free = self.status.shards.iter().filter(|one| one.owner.is_none());
        if let free @ 1.. = free.count() {
            published += &format!(", {free} shard(s) without a relay");
        }
        let mut fields = vec![
            ("time", time(self.status.read_at)),
            ("backlog", backlog),
            ("relay", published),
        ];
        if let Some((unread, group)) = self.unread.zip(self.status.group.as_ref()) {
            fields.push((
                "broker",
                match unread {
                    Some(unread) => format!("{} unread by the group {group}", HumanCount(unread)),
                    None => {
                        format!("no number for the group {group}; check --namespace and --topic")
                    }
                },
            ));
        }
        if calls.running + calls.unknown > 0 {
            let running = count(calls.running);
            let unknown = count(calls.unknown);
            let retried = match calls.retried {
                0 => String::new(),
                calls => format!(" ({} in automatic retry)", count(calls)),
            };
            fields.push((
                "calls",
                format!("{running} running, {unknown} unknown{retried}"),
            ));
        }
        for queue in &self.status.rate_queues {
            let until = time(self.status.read_at + queue.wait);
            fields.push((
                "queue",
                format!("{} waits for the rate limit until {until}", queue.call),
            ));
        }
        for saga in &self.status.sagas {
            let name = &saga.saga;
            let running = count(saga.running);
            let overdue = count(saga.overdue);
            fields.push((
                "saga",
                format!("{name}: {running} running, {overdue} overdue"),
            ));
        }
        fields
    }

    fn write_running(&self, text: &mut Text) {
        let Status {
            running, read_at, ..
        } = &self.status;
        if running.is_empty() {
            return;
        }
        let row = |one: &RunningMessage| {
            [
                one.consumer.clone(),
                one.event_type.clone(),
                one.message_id.to_string(),
                one.process.clone(),
                format!(
                    "{} ({})",
                    time(*read_at - one.running_for),
                    duration(one.running_for)
                ),
            ]
        };
        text.line("");
        text.table(
            ["running", "event", "message id", "host:pid", "since"],
            running.iter().take(MAX_RUNNING).map(row),
        );
        if running.len() > MAX_RUNNING {
            text.line(format!(
                "These are the oldest of {}; --json has all.",
                running.len()
            ));
        }
    }

    fn instance_row(&self, instance: &InstanceStatus) -> [String; 4] {
        let shards = self.status.shards.iter();
        let shards = shards.filter(|shard| shard.owner == Some(instance.owner));
        let owns = match (shards.count(), instance.partitions) {
            (0, 0) => "-".to_owned(),
            (0, partitions) => format!("{partitions} partition(s)"),
            (shards, _) => format!("{shards} shard(s)"),
        };
        let state = match instance.expired_for {
            Some(time) => format!("lease expired {} ago", duration(time)),
            None if instance.health.is_empty() => "running".to_owned(),
            None => "degraded".to_owned(),
        };
        [instance.process.clone(), instance.role.clone(), owns, state]
    }
}

fn consumer_row(consumer: &ConsumerStatus) -> [String; 5] {
    let name = match consumer.name.as_str() {
        "" => "(no handler)",
        name => name,
    };
    [
        name.to_owned(),
        match &consumer.paused {
            Some(pause) => format!("paused since {}", time(pause.since)),
            None => or_dash(consumer.state().map(HandlerState::as_str)),
        },
        format!("{:.2}/s", consumer.per_second),
        parked(&consumer.parked),
        duration(consumer.delay),
    ]
}

fn parked(parked: &ParkedCounts) -> String {
    let [total, dead, retrying] = [parked.total, parked.dead, parked.retrying].map(count);
    match parked.total {
        0 => total,
        _ => format!("{total} ({dead} dead, {retrying} retrying)"),
    }
}

fn count(number: u64) -> String {
    output::count(number, Status::MAX_COUNTED)
}
