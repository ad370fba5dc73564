//! Each order of a stream's events, with each event delivered twice. Each order has a stream of its own.

use std::time::Duration;

use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::{Message, MessageId};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::support::*;

on_each_database!(
    the_latest_of_four_states_wins,
    #[slow]
    four_entries_are_applied_in_order
);

/// All orders of the numbers from 1 to `last`.
pub struct Orders {
    last: i64,
    orders: Vec<Vec<i64>>,
}

impl Orders {
    pub fn of(last: i64) -> Self {
        let mut orders = vec![Vec::<i64>::new()];
        for number in 1..=last {
            let insert =
                |order: &[i64], at: usize| [&order[..at], &[number], &order[at..]].concat();
            let places = 0..number as usize;
            let longer = orders
                .iter()
                .flat_map(|order| places.clone().map(move |at| insert(order, at)));
            orders = longer.collect();
        }
        assert_eq!(orders.len() as i64, (1..=last).product::<i64>());
        Self { last, orders }
    }

    /// Each event once. Each call returns the same messages.
    pub fn messages(&self) -> Vec<Message> {
        let mut messages = Vec::new();
        // Groups of streams take turns, so that several are open at a time.
        for (group, orders) in self.orders.chunks(12).enumerate() {
            for place in 0..self.last as usize {
                for (index, order) in orders.iter().enumerate() {
                    let stream = group * 12 + index;
                    let number = order[place];
                    let mut message = changed(&stream.to_string(), number);
                    let id = Uuid::from_u64_pair(stream as u64, number as u64);
                    message.metadata.message_id = MessageId::from_uuid(id);
                    message.metadata.occurred_at =
                        OffsetDateTime::from_unix_timestamp(1_700_000_000 + number).unwrap();
                    messages.push(message);
                }
            }
        }
        messages
    }

    /// Each event twice, with other events between both.
    pub fn twice(&self) -> Vec<Message> {
        let messages = self.messages();
        messages
            .chunks(20)
            .flat_map(|some| [some, some].concat())
            .collect()
    }

    /// Waits until nothing is parked, and checks the effects. If each stream was delivered in its order, the effects of
    /// `board` are known too.
    pub async fn check<DB: TestDatabase>(
        &self,
        fixture: &Fixture<DB>,
        consumer: &str,
        is_ordered: bool,
    ) {
        // The limit of a wait applies to each step, so that the speed of the machine does not matter.
        let parked = || fixture.number("SELECT count(*) FROM outbox_parked_message");
        while let left @ 1.. = parked().await {
            eventually!(parked().await < left, "{left} messages stay parked");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        let effects = effects(fixture).await;
        assert_eq!(effects.len(), self.orders.len());
        for (stream, order) in self.orders.iter().enumerate() {
            let effects = &effects[&stream.to_string()];
            assert!(effects.is_sorted_by(|a, b| a < b), "{order:?}: {effects:?}");
            assert_eq!(effects.last(), Some(&self.last), "{order:?}");
            if consumer == "ledger" {
                assert_eq!(*effects, Vec::from_iter(1..=self.last), "{order:?}");
            } else if is_ordered {
                let mut highest = 0;
                let mut newer = order.clone();
                newer.retain(|&number| {
                    highest = highest.max(number);
                    number == highest
                });
                assert_eq!(*effects, newer, "{order:?}");
            }
        }
        let streams = self.orders.len() as i64;
        assert_eq!(fixture.number(INBOX).await, streams * self.last);
        let complete = format!(
            "SELECT count(*) FROM inbox_sequence WHERE number = {}",
            self.last
        );
        assert_eq!(fixture.number(&complete).await, streams);
    }
}

async fn one_instance<DB: TestDatabase>(fixture: Fixture<DB>, consumer: &str, last: i64) {
    let orders = Orders::of(last);
    let instance = Instance::start(&fixture.outbox, consumer, without_retries());
    instance.deliver(orders.twice()).await;
    orders.check(&fixture, consumer, true).await;
    let counts = instance.stop().await;
    assert_eq!(counts.handled as i64, fixture.events().await);
    assert_eq!(
        (counts.handled + counts.late) as usize,
        orders.messages().len()
    );
    assert_eq!(counts.failed_attempts, 0);
}

/// Each instance gets half of the events first, and then the others. So they race for each stream.
async fn two_instances<DB: TestDatabase>(
    fixture: Fixture<DB>,
    consumer: &str,
    last: i64,
    options: ConsumerOptions,
) {
    let orders = Orders::of(last);
    let other = outbox_runtime::Outbox::new("test", fixture.pool.clone());
    let instances =
        [&fixture.outbox, &other].map(|outbox| Instance::start(outbox, consumer, options.clone()));
    let messages = orders.messages();
    let deliver = |own: usize| {
        let rounds = messages.chunks(24).flat_map(move |round| {
            let (first, second) = round.split_at(12);
            [[first, second], [second, first]][own].concat()
        });
        instances[own].deliver(rounds)
    };
    tokio::join!(deliver(0), deliver(1));
    orders.check(&fixture, consumer, false).await;
    for instance in instances {
        instance.stop().await;
    }
}

async fn the_latest_of_four_states_wins<DB: TestDatabase>(fixture: Fixture<DB>) {
    one_instance(fixture, "board", 4).await;
}

async fn four_entries_are_applied_in_order<DB: TestDatabase>(fixture: Fixture<DB>) {
    two_instances(fixture, "ledger", 4, without_retries()).await;
}

mod slow {
    use super::*;

    on_each_database!(
        states_of_720_orders,
        states_of_720_orders_with_two_instances,
        entries_of_720_orders,
        entries_of_720_orders_with_two_instances,
        entries_of_720_orders_with_two_instances_and_dead_letters,
    );

    async fn states_of_720_orders<DB: TestDatabase>(fixture: Fixture<DB>) {
        one_instance(fixture, "board", 6).await;
    }

    async fn states_of_720_orders_with_two_instances<DB: TestDatabase>(fixture: Fixture<DB>) {
        two_instances(fixture, "board", 6, without_retries()).await;
    }

    async fn entries_of_720_orders<DB: TestDatabase>(fixture: Fixture<DB>) {
        one_instance(fixture, "ledger", 6).await;
    }

    async fn entries_of_720_orders_with_two_instances<DB: TestDatabase>(fixture: Fixture<DB>) {
        two_instances(fixture, "ledger", 6, without_retries()).await;
    }

    /// The last retries of early messages race with their predecessors.
    async fn entries_of_720_orders_with_two_instances_and_dead_letters<DB: TestDatabase>(
        fixture: Fixture<DB>,
    ) {
        two_instances(fixture, "ledger", 6, with_one_retry()).await;
    }
}
