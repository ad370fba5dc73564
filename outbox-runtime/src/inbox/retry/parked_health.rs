use crate::health::{HealthHandle, Problems};
use crate::store::{ConsumerNames, ParkedExample, ParkedSummary};

/// Reports parked messages that need attention to the health. Dropping it removes the reports.
pub(super) struct ParkedHealth {
    problems: Problems,
    /// The consumers that run here.
    consumers: Vec<&'static str>,
    /// The consumers of all handlers in the program, selected or not.
    linked: Vec<&'static str>,
    pub(super) names: ConsumerNames,
}

impl ParkedHealth {
    pub(super) fn new(
        health: &HealthHandle,
        consumers: Vec<&'static str>,
        linked: Vec<&'static str>,
    ) -> Self {
        Self {
            problems: Problems::from_tables(health),
            consumers,
            linked,
            names: ConsumerNames::default(),
        }
    }

    /// Reports the consumers that have dead letters, messages that fail repeatedly, or messages that no program reads.
    /// Consumers without a handler in this program are reported if they have dead letters, or if no other program
    /// retries or reads their messages.
    pub(super) fn update(&self, summary: &[ParkedSummary]) {
        let mut reported = Vec::new();
        for parked in summary {
            let Some((consumer, example)) = parked.consumer.as_deref().zip(parked.example.as_ref())
            else {
                continue;
            };
            let name = self.names.shown(consumer);
            let has_handler = self.linked.contains(&name);
            let is_reported_here = !has_handler || self.consumers.contains(&consumer);
            if is_reported_here && count_problems(parked, has_handler) + parked.unread > 0 {
                let part = format!("parked messages of {consumer}");
                let reason = describe(name, parked, example, has_handler);
                reported.push((part, reason));
            }
        }
        self.problems.replace(reported);
    }
}

/// The number of dead letters and of messages that are not retried successfully.
const fn count_problems(summary: &ParkedSummary, has_handler: bool) -> u64 {
    let failures = match has_handler {
        true => summary.failing,
        false => summary.overdue,
    };
    summary.dead + failures
}

fn describe(
    consumer: &str,
    summary: &ParkedSummary,
    example: &ParkedExample,
    has_handler: bool,
) -> String {
    let ParkedSummary {
        parked,
        dead,
        failing,
        overdue,
        ..
    } = summary;
    let whose = match consumer {
        "" => "events without a handler".to_owned(),
        _ if has_handler => format!("consumer {consumer}"),
        _ => format!("consumer {consumer} has no handler in this program"),
    };
    let problem = match has_handler {
        true => format!("{failing} message(s) that fail repeatedly"),
        false => format!("{overdue} overdue message(s)"),
    };
    let ParkedExample {
        message_id,
        event_type,
        schema_version,
        cause,
    } = example;
    if count_problems(summary, has_handler) == 0 {
        return format!(
            "{whose}: {event_type} v{schema_version} waits for a program that reads it; {parked} parked in total; for \
             example message {message_id}"
        );
    }
    format!(
        "{whose}: {dead} dead letter(s), {problem}, {parked} parked in total; for example message {message_id} \
         ({event_type} v{schema_version}): {}",
        cause.as_deref().unwrap_or("not tried yet")
    )
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;
    use crate::domain::MessageId;

    fn summary(consumer: &str) -> ParkedSummary {
        ParkedSummary {
            consumer: Some(consumer.to_owned()),
            parked: 7,
            dead: 1,
            retrying: 4,
            failing: 2,
            overdue: 0,
            unread: 0,
            example: Some(ParkedExample {
                message_id: MessageId::from_uuid(Uuid::from_u128(7)),
                event_type: "OrderPaid".to_owned(),
                schema_version: 2,
                cause: Some("no stock".to_owned()),
            }),
        }
    }

    #[test]
    fn solved_problems_are_removed_and_all_of_them_at_the_end() {
        let health = HealthHandle::new();
        let parked = ParkedHealth::new(&health, vec!["", "a"], vec!["", "a", "other"]);
        parked.update(&[summary("a"), summary(""), summary("other")]);
        assert_eq!(
            health.get().to_string(),
            "degraded: events without a handler: 1 dead letter(s), 2 message(s) that fail repeatedly, 7 parked in \
             total; for example message 00000000-0000-0000-0000-000000000007 (OrderPaid v2): no stock; consumer a: \
             1 dead letter(s), 2 message(s) that fail repeatedly, 7 parked in total; for example message \
             00000000-0000-0000-0000-000000000007 (OrderPaid v2): no stock"
        );
        parked.update(&[summary("a")]);
        assert!(!health.get().to_string().contains("without a handler"));
        drop(parked);
        assert!(health.get().is_healthy());
    }

    #[test]
    fn versions_that_no_program_reads_are_named() {
        let health = HealthHandle::new();
        let parked = ParkedHealth::new(&health, vec!["a"], vec!["a", "other"]);
        let unread = |consumer| ParkedSummary {
            dead: 0,
            failing: 0,
            unread: 1,
            ..summary(consumer)
        };
        parked.update(&[unread("a"), unread("other")]);
        assert_eq!(
            health.get().to_string(),
            "degraded: consumer a: OrderPaid v2 waits for a program that reads it; 7 parked in total; for example message \
             00000000-0000-0000-0000-000000000007"
        );
    }
}
