//! Names of queues and routing keys.

use lapin::types::ShortString;

use super::failure::{Failure, short};
use crate::broker::adapter::name_part;

/// The longest part of a queue's name, in bytes. The whole name may have 255.
const LONGEST_PART: usize = 80;

/// The queue of a group's partition.
pub(super) fn queue(exchange: &str, group: &str, partition: u16) -> Result<ShortString, Failure> {
    let group = name_part(group, '%', false, LONGEST_PART);
    short(&format!("{exchange}.{group}.{partition}"))
}

/// The queue of a group for a foreign exchange. The colons distinguish it from all other queues.
pub(super) fn foreign_queue(
    namespace: &str,
    exchange: &str,
    group: &str,
) -> Result<ShortString, Failure> {
    let exchange = name_part(exchange, '%', true, LONGEST_PART);
    let group = name_part(group, '%', false, LONGEST_PART);
    short(&format!("{namespace}:{exchange}:{group}"))
}

/// The name that format 1 has for a queue, if it differs. That format keeps 40 instead of 47 bytes of a shortened part.
pub(super) fn format_1_queue(name: &ShortString) -> Option<ShortString> {
    // Only a shortened part contains `~`.
    let (parts, hash) = name.as_str().rsplit_once('~')?;
    let kept = parts
        .split('~')
        .map(|part| part.get(..part.len().checked_sub(7)?));
    let kept: Vec<_> = kept.collect::<Option<_>>()?;
    short(&format!("{}~{hash}", kept.join("~"))).ok()
}

/// The exchange that marks an event type to which a group has subscribed.
///
/// It is bound to the groups' queues, but no messages are published to it. RabbitMQ deletes it with the last of these
/// queues, but not if a queue is only unavailable or lost its binding to the events. So publishers can distinguish this
/// from an event type without a subscription.
pub(super) fn subscription_marker(
    exchange: &str,
    event_type: &str,
) -> Result<ShortString, Failure> {
    let event_type = name_part(event_type, '%', true, LONGEST_PART);
    short(&format!("{exchange}:{event_type}"))
}

/// The routing key of a message, with which the queues of its partition are bound.
pub(super) fn routing_key(partition: u16, event_type: &str) -> Result<ShortString, Failure> {
    short(&format!("{partition}.{event_type}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_names_fit() {
        let name = "x".repeat(64);
        let queue = |exchange: &str, group: &str| queue(exchange, group, 65_535);
        assert!(queue(&format!("{name}.{name}"), &"g".repeat(999)).is_ok());
        assert!(foreign_queue(&name, &"f".repeat(999), &"g".repeat(999)).is_ok());
        let queue = queue("shop.events", "a.b 3%").unwrap();
        assert_eq!(queue.as_str(), "shop.events.a%2Eb%203%25.65535");
        let queue = foreign_queue("shop", "billing.invoices", "inventory").unwrap();
        assert_eq!(queue.as_str(), "shop:billing.invoices:inventory");
        assert!(subscription_marker(&format!("{name}.{name}"), &"e".repeat(249)).is_ok());
        let marker = subscription_marker("shop.events", "order.placed").unwrap();
        assert_eq!(marker.as_str(), "shop.events:order.placed");
    }

    #[test]
    fn format_1_keeps_40_bytes_of_each_long_part() {
        assert_eq!(
            format_1_queue(&queue("a.b", &"g".repeat(80), 3).unwrap()),
            None
        );
        let name = foreign_queue("shop", &"f".repeat(81), &"g".repeat(81)).unwrap();
        let old = name.as_str().replace(&"f".repeat(47), &"f".repeat(40));
        let old = old.replace(&"g".repeat(47), &"g".repeat(40));
        assert_eq!(format_1_queue(&name).unwrap().as_str(), old);
    }

    #[test]
    fn a_routing_key_is_bounded() {
        let key = routing_key(7, "order.placed").unwrap();
        assert_eq!(key.as_str(), "7.order.placed");
        assert!(routing_key(65_535, &"x".repeat(249)).is_ok());
        let error = routing_key(65_535, &"ö".repeat(125)).unwrap_err();
        assert!(error.to_string().contains("255 bytes"), "{error}");
    }
}
