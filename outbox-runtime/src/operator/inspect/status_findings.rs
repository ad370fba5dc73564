//! The rules that decide what in a [`Status`] needs attention.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::text::{self, command, duration, option};
use super::{ConsumerStatus, Finding, HandlerState, ParkedCounts, ReaderStatus, Status};
use crate::operator::pause::waiting;
use crate::store::{JobCondition, Role};

/// Maximum number of stopped schedules that get their own finding.
const MAX_NAMED: usize = 10;

impl Status {
    /// The problems, critical ones first. A backlog is critical without a relay, or if it is older than `max_age`. So
    /// is a consumer with a longer [delay](ConsumerStatus::delay). A late reader of another service is only a warning.
    pub fn findings(&self, max_age: Duration) -> Vec<Finding> {
        let incidents = self.incidents.iter().map(|one| {
            Finding::critical(one.kind.as_str(), &one.detail, one.remedy(&self.service))
        });
        let mut findings = Vec::from_iter(incidents);
        findings.extend(self.backlog_finding(max_age));
        let late = self.consumers.iter().filter(|one| one.delay > max_age);
        findings.extend(late.map(|one| self.delay_finding(one, max_age)));
        findings.extend(
            self.late_readers(max_age)
                .map(|one| self.reader_finding(one, max_age)),
        );
        findings.extend(self.instance_findings());
        findings.extend(self.missing_consumers());
        findings.extend(self.parked_finding("the relay", &self.relay.parked));
        for consumer in &self.consumers {
            let whose = match consumer.name.as_str() {
                "" => "events without a handler",
                name => name,
            };
            findings.extend(self.pause_finding(consumer));
            findings.extend(self.parked_finding(whose, &consumer.parked));
        }
        if self.calls.unknown > self.calls.retried {
            let calls = count(self.calls.unknown - self.calls.retried);
            let problem = format!("{calls} external call(s) with an unknown result");
            findings.push(Finding::warning(
                "unknown_calls",
                problem,
                self.command("calls list"),
            ));
        }
        for saga in self.sagas.iter().filter(|saga| saga.overdue > 0) {
            let problem = format!("{}: {} overdue saga(s)", saga.saga, count(saga.overdue));
            let remedy = self.command("sagas list --overdue");
            findings.push(Finding::warning("overdue_sagas", problem, remedy));
        }
        findings.extend(self.schedule_findings());
        findings.sort_by_key(|finding| !finding.is_critical);
        findings
    }

    fn schedule_findings(&self) -> Vec<Finding> {
        let finding = |problem, remedy| Finding::warning("overdue_schedules", problem, remedy);
        let options = format!("--reason TEXT {}", option("--service", &self.service));
        let stopped = self.stopped_schedules.iter().take(MAX_NAMED).map(|name| {
            let end = command("schedules end", &[name], &options);
            finding(
                format!("the schedule {name} is overdue, and no running instance declares it"),
                format!("start the program that declares it, or run `{end}` if it was removed"),
            )
        });
        let mut findings = Vec::from_iter(stopped);
        if self.overdue_schedules > findings.len() as u64 {
            let schedules = count(self.overdue_schedules);
            let problem = format!("{schedules} schedule(s) are overdue or invalid");
            findings.push(finding(problem, self.command("schedules list")));
        }
        findings
    }

    fn backlog_finding(&self, max_age: Duration) -> Option<Finding> {
        let has_relay = self
            .instances
            .iter()
            .any(|one| one.role == Role::Relay.as_str() && one.expired_for.is_none());
        if self.relay.pending > 0 && !has_relay {
            let mut running = self
                .instances
                .iter()
                .filter(|one| one.expired_for.is_none());
            // Another relay would publish the events of a refused database.
            let remedy = match running.any(|one| !one.health.is_empty()) {
                true => "solve the problems of the consumers first; the relay of their app waits until they have subscribed".to_owned(),
                false => format!("start the service, or `{}`", self.command("relay --broker URL")),
            };
            return Some(Finding::critical(
                "no_relay",
                "events are pending, and no relay runs",
                remedy,
            ));
        }
        if self.follows_readers && !self.late_readers(max_age).any(|one| self.is_own(one)) {
            return None;
        }
        (self.relay.oldest_age? > max_age).then(|| {
            let remedy = match self.late_readers(max_age).next() {
                Some(_) => "consumers list",
                None => "check --broker URL",
            };
            Finding::critical(
                "old_backlog",
                format!("the oldest pending event is older than {max_age:?}"),
                self.command(remedy),
            )
        })
    }

    fn delay_finding(&self, consumer: &ConsumerStatus, max_age: Duration) -> Finding {
        let is_degraded = self.instances.iter().any(|one| !one.health.is_empty());
        let mut remedy = if consumer.state() == Some(HandlerState::Missing) {
            format!(
                "start the program that has its handlers; see `{}`",
                self.command("consumers list")
            )
        } else if consumer.parked.retrying > 0 {
            self.command("messages causes")
        } else if is_degraded && consumer.per_second == 0.0 {
            "solve the problems of the instances".to_owned()
        } else if let Some(queue) = &consumer.job_queue {
            queue.remedy()
        } else {
            "if the delay does not fall, start more instances or speed up the handlers".to_owned()
        };
        let name = &consumer.name;
        let delay = duration(consumer.delay);
        let mut problem = format!("{name} is {delay} late");
        if let Some(cause) = self.backlog_of_other(consumer, max_age) {
            problem = format!("{problem}, {cause}");
            remedy = "if a job has raised these events, see `recurring.md#many-items` in the book; otherwise, start more \
                      instances or speed up the handlers"
                .to_owned();
        }
        if let Some(queue) = &consumer.job_queue {
            problem = format!("{problem}; {queue}");
        }
        if let Some(backlog) = consumer.backlog_beside_jobs() {
            problem = format!("{problem}; it is {backlog}");
        }
        Finding::critical("late_consumer", problem, remedy)
    }

    /// Says whose messages fill the group's queue, if the consumer is late at the broker and shares the queue.
    ///
    /// The broker delivers the oldest messages first, so the handled ones are a sample of the backlog. Consumers of the
    /// same event have similar rates, and are named together.
    fn backlog_of_other(&self, consumer: &ConsumerStatus, max_age: Duration) -> Option<String> {
        let is_late = |one: &ConsumerStatus| one.delay_at_broker > max_age;
        let is_active = |one: &ConsumerStatus| {
            one.paused.is_none() && one.state() == Some(HandlerState::Running)
        };
        let active = self.consumers.iter().filter(|one| is_active(one));
        let rates = active
            .clone()
            .filter(|one| is_late(one))
            .map(|one| one.per_second);
        let highest = rates.fold(0.0, f64::max);
        let is_busy = |one: &ConsumerStatus| is_late(one) && one.per_second > highest / 2.0;
        let (busy, others): (Vec<_>, Vec<_>) = active.partition(|one| is_busy(one));
        // In the outbox of another service, it is not known.
        let is_separated =
            (consumer.backlog.as_ref()).map_or(self.follows_readers, |one| one.is_separated);
        if is_separated
            || !is_late(consumer)
            || !is_active(consumer)
            || busy.is_empty()
            || others.is_empty()
        {
            return None;
        }
        if is_busy(consumer) {
            return Some("and other consumers can wait behind its backlog".to_owned());
        }
        let names = Vec::from_iter(busy.iter().map(|one| one.name.as_str()));
        Some(format!("behind the backlog of {}", names.join(", ")))
    }

    fn late_readers(&self, max_age: Duration) -> impl Iterator<Item = &ReaderStatus> {
        self.readers.iter().filter(move |one| one.delay() > max_age)
    }

    fn reader_finding(&self, reader: &ReaderStatus, max_age: Duration) -> Finding {
        let name = reader.name();
        let options = option("--service", &self.service);
        let (state, remedy) = match reader.is_running {
            true if self.group.as_ref() == Some(&reader.group) => {
                ("is slow", "see the delay of each consumer".to_owned())
            }
            true => (
                "is slow",
                format!("run `outbox status` for the service {}", reader.group),
            ),
            false if self.is_own(reader) && self.lacks_worker() => (
                "does not run",
                "start a worker of this service; its events wait".to_owned(),
            ),
            false => {
                let forget = command(
                    "consumers forget",
                    &[name],
                    &format!("--reason TEXT {options}"),
                );
                (
                    "does not run",
                    format!("start it, or run `{forget}` if it no longer reads this outbox"),
                )
            }
        };
        let problem = format!(
            "the reader {name} {state}, and holds back events that are older than {max_age:?}"
        );
        Finding::warning("late_reader", problem, remedy)
    }

    /// A problem that several processes have is listed once.
    fn instance_findings(&self) -> Vec<Finding> {
        let mut expired = BTreeSet::new();
        let mut reasons = BTreeMap::<_, BTreeSet<_>>::new();
        for instance in &self.instances {
            let process = instance.process.as_str();
            if instance.expired_for.is_some() {
                expired.insert(process);
                continue;
            }
            for reason in &instance.reasons {
                reasons.entry(reason).or_default().insert(process);
            }
        }
        let expired = expired.into_iter().map(|process| Finding::warning(
            "expired_lease",
            format!("{process} no longer renews its lease: it crashed, hangs, or can't write to the database"),
            "read its log; `outbox check` shows whether the database accepts writes",
        ));
        let degraded = reasons.into_iter().map(|(reason, processes)| {
            Finding::of_health(reason, &Vec::from_iter(processes).join(", "))
        });
        expired.chain(degraded).collect()
    }

    fn missing_consumers(&self) -> Option<Finding> {
        let missing: Vec<_> = self
            .consumers
            .iter()
            .filter(|one| one.state() == Some(HandlerState::Missing))
            .map(|one| one.name.as_str())
            .collect();
        (!missing.is_empty()).then(|| {
            Finding::warning(
                "missing_consumer",
                format!(
                    "handlers of {} run nowhere, so their messages wait",
                    missing.join(", ")
                ),
                self.command("consumers list"),
            )
        })
    }

    fn pause_finding(&self, consumer: &ConsumerStatus) -> Option<Finding> {
        let name = &consumer.name;
        let pause = consumer.paused.as_ref()?;
        let operator = &pause.operator;
        let reason = &pause.reason;
        let waiting = count(waiting(consumer.parked.total, consumer.parked.dead));
        let mut parts = vec![format!(
            "{name} is paused by {operator} ({reason}), and {waiting} message(s) wait"
        )];
        parts.extend(pause.warning());
        let options = format!("--reason TEXT {}", option("--service", &self.service));
        let remedy = command("consumers resume", &[name], &options);
        Some(Finding::warning(
            "consumer_paused",
            parts.join("; "),
            remedy,
        ))
    }

    /// Reports only the most urgent kind of parked messages.
    fn parked_finding(&self, whose: &str, parked: &ParkedCounts) -> Option<Finding> {
        let (code, messages, what) = match parked {
            ParkedCounts { dead: 1.., .. } => ("dead_letters", parked.dead, "are dead"),
            ParkedCounts { failing: 1.., .. } => ("failing", parked.failing, "fail repeatedly"),
            ParkedCounts { stalled: 1.., .. } => {
                let consumer = self.consumers.iter().find(|one| one.name == whose);
                let queue = consumer.and_then(|one| one.job_queue.as_ref());
                if let Some(queue) = queue.filter(|queue| queue.running > 0) {
                    let problem = format!("{whose}: {queue}");
                    return Some(Finding::warning("stalled", problem, queue.remedy()));
                }
                let has = |kind| consumer.is_some_and(|one| one.conditions.contains_key(&kind));
                match has(JobCondition::WaitsForSlot) && !has(JobCondition::NoHandler) {
                    true => ("stalled", parked.stalled, "wait for a slot"),
                    false => ("stalled", parked.stalled, "wait for an instance"),
                }
            }
            _ => return None,
        };
        let command = match code {
            "stalled" => "messages list --state waiting,retrying",
            _ => "messages causes",
        };
        let problem = format!("{whose}: {} message(s) {what}", count(messages));
        Some(Finding::warning(code, problem, self.command(command)))
    }

    fn command(&self, command: &str) -> String {
        format!("outbox {command} {}", option("--service", &self.service))
    }
}

fn count(number: u64) -> String {
    text::count(number, Status::MAX_COUNTED)
}
