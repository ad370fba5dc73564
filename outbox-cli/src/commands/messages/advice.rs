use outbox_runtime::dead_letters::NextStep;
use outbox_runtime::inspect::text::option;

use crate::output::time;

/// The lines that explain a next step. `messages` are the arguments that select the messages: an id or a filter.
pub(in crate::commands) fn advice(step: NextStep, messages: &str, service: &str) -> Vec<String> {
    let service = option("--service", service);
    let change = |action| format!("outbox messages {action} {messages} {service} --dry-run");
    let settle = |call| format!("outbox calls settle {call} {service} --happened JSON --dry-run");
    match step {
        NextStep::Requeue => vec![format!("After a fix: {}", change("requeue"))],
        NextStep::SettleCall(call) => vec![
            format!("The result of external call {call} is unknown."),
            format!("Find its key, and ask the provider: outbox calls list {service}"),
            format!("If it happened: {}", settle(call)),
            format!(
                "If not: outbox calls settle {call} {service} --did-not-happen --attempts N --dry-run"
            ),
        ],
        NextStep::ReplaceAnswer(call) => vec![format!(
            "The handler can't decode the operator's answer. Replace it: {}",
            settle(call)
        )],
        NextStep::FixRowOrDiscard => vec![
            "The writer has stored an invalid row, which the broker has not seen. Fix the writer."
                .to_owned(),
            format!(
                "Correct the copy in outbox_parked_message. Then: {}",
                change("requeue")
            ),
            format!("Or give up on the event: {}", change("discard")),
        ],
        NextStep::ResendAndDiscard => vec![format!(
            "Ask the sender to publish a valid event. Then: {}",
            change("discard")
        )],
        NextStep::DecideKeyConflict => vec![
            "Another event has the same key.".to_owned(),
            format!("If this one needs an effect of its own: {}", change("requeue")),
            format!("If not: {}", change("discard")),
        ],
        NextStep::WaitsBehind(first) => {
            vec![format!(
                "It waits for: outbox messages show {first} {service}"
            )]
        }
        NextStep::DeployHandler => {
            vec![
                "It waits for a program with a handler for this event type and version.".to_owned(),
            ]
        }
        NextStep::Retrying => vec!["Retries continue, so fixing the cause is enough.".to_owned()],
        NextStep::DiscardAfterFailureEvent => vec![
            "A failure event was raised, and the service may have reacted, for example by cancelling an order.".to_owned(),
            format!("When it has: {}", change("discard")),
        ],
        NextStep::WaitsForRate(turn) => vec![
            format!("It waits for the rate limit until {}.", time(turn)),
            format!("If the limit was removed: outbox messages requeue --state waiting,retrying --consumer NAME {service} --dry-run"),
        ],
        NextStep::WaitOrStop => vec![format!("It is running. To stop a call with `repeat`: {}", change("discard"))],
        NextStep::Resume => vec![format!("Its consumer is paused: outbox consumers list {service}")],
        NextStep::CheckInstances => vec![format!("Check that an instance with its consumer runs: outbox status {service}")],
        _ => Vec::new(),
    }
}
