//! Listings of the chapter on `#[domain_event]`.

use book_listings::postgres;
use outbox_runtime::prelude::*;
use outbox_runtime::{DecodeError, Error};
use serde::Deserialize;

#[domain_event(version = 1)]
#[derive(Debug, Clone, PartialEq)]
pub struct OrderPlaced {
    pub order_id: String,
    pub total_cents: i64,
}

#[test]
fn name_and_version_are_constants() {
    assert_eq!(OrderPlaced::NAME, "OrderPlaced");
    assert_eq!(OrderPlaced::VERSION, 1);
    assert_eq!(OrderShipped::NAME, "shipping.order-shipped");
}

// ANCHOR: name
#[domain_event(version = 1, name = "shipping.order-shipped")]
pub struct OrderShipped {
    pub order_id: String,
    pub carrier: String,
}
// ANCHOR_END: name

const SHIPPED: &str = r#"{"order_id":"order-1","carrier":"post"}"#;

#[test]
fn the_payload_has_the_fields() {
    let event = OrderShipped {
        order_id: "order-1".to_owned(),
        carrier: "post".to_owned(),
    };
    assert_eq!(event.encode().expect("JSON"), SHIPPED);
}

mod next_release {
    use outbox_runtime::prelude::*;

    // ANCHOR: added
    #[domain_event(version = 1, name = "shipping.order-shipped")]
    pub struct OrderShipped {
        pub order_id: String,
        pub carrier: String,
        #[serde(default)]
        pub express: bool,
    }
    // ANCHOR_END: added

    #[test]
    fn an_added_field_has_its_default() {
        let event = OrderShipped::decode(1, super::SHIPPED).expect("the old payload");
        assert_eq!((event.carrier.as_str(), event.express), ("post", false));
    }
}

mod billing {
    use outbox_runtime::prelude::*;

    // ANCHOR: foreign
    // In the billing service, which does not need the carrier:
    #[domain_event(version = 1, name = "shipping.order-shipped")]
    pub struct OrderShipped {
        pub order_id: String,
    }
    // ANCHOR_END: foreign

    #[test]
    fn other_fields_are_ignored() {
        let event = OrderShipped::decode(1, super::SHIPPED).expect("the whole payload");
        assert_eq!(event.order_id, "order-1");
    }
}

#[domain_event(version = 1, name = "payment.answered", key = "{order_id}:answered")]
pub enum PaymentAnswered {
    Captured { order_id: String, cents: i64 },
    Declined { order_id: String, reason: String },
}

/// Its payload has names in camel case.
#[domain_event(version = 1)]
#[derive(serde::Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AddressChanged {
    pub customer_id: String,
    #[serde(default)]
    pub house_number: Option<String>,
}

#[test]
fn serde_attributes_count() {
    let event = AddressChanged {
        customer_id: "c1".to_owned(),
        house_number: None,
    };
    let payload = event.encode().expect("JSON");
    assert_eq!(payload, r#"{"customerId":"c1","houseNumber":null}"#);
}

// ANCHOR: upcast
/// What the first release wrote.
#[domain_event(version = 1, name = "customer.registered")]
pub struct CustomerRegisteredV1 {
    pub name: String,
}

/// The second release splits the name.
#[domain_event(version = 2, name = "customer.registered", upcast_from = CustomerRegisteredV1)]
pub struct CustomerRegisteredV2 {
    pub first_name: String,
    pub last_name: String,
}

impl From<CustomerRegisteredV1> for CustomerRegisteredV2 {
    fn from(old: CustomerRegisteredV1) -> Self {
        let (first, last) = old.name.split_once(' ').unwrap_or(("", &old.name));
        Self {
            first_name: first.to_owned(),
            last_name: last.to_owned(),
        }
    }
}
// ANCHOR_END: upcast

/// The third release adds the language.
#[domain_event(version = 3, name = "customer.registered", upcast_from = CustomerRegisteredV2)]
pub struct CustomerRegistered {
    pub first_name: String,
    pub last_name: String,
    pub language: String,
}

impl From<CustomerRegisteredV2> for CustomerRegistered {
    fn from(old: CustomerRegisteredV2) -> Self {
        Self {
            first_name: old.first_name,
            last_name: old.last_name,
            language: "en".to_owned(), // the only one before
        }
    }
}

#[test]
fn an_event_of_the_first_release_is_read_by_the_third() -> Result<(), DecodeError> {
    assert_eq!(CustomerRegistered::OLDEST_VERSION, 1);
    let event = CustomerRegistered::decode(1, r#"{"name":"Ada Lovelace"}"#)?;
    assert_eq!(
        (event.first_name.as_str(), event.last_name.as_str()),
        ("Ada", "Lovelace")
    );
    assert_eq!(event.language, "en");
    Ok(())
}

#[test]
fn a_version_from_the_future_is_refused() {
    let answer = CustomerRegistered::decode(4, "{}");
    assert!(matches!(
        answer,
        Err(DecodeError::UnreadableVersion { newest: 3, .. })
    ));
}

// ANCHOR: key
#[domain_event(version = 1, name = "payment.order-paid", key = "{order_id}")]
pub struct OrderPaid {
    pub order_id: String,
    pub cents: i64,
}
// ANCHOR_END: key

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_business_key_is_stored_once() -> Result<(), Error> {
    let pool = postgres("domain_event", "").await;
    let outbox = Outbox::new("payment", pool);
    outbox.migrate().await?;

    for (order_id, is_new) in [("order-1", true), ("order-1", false), ("order-2", true)] {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise(OrderPaid {
            order_id: order_id.to_owned(),
            cents: 12_000,
        })?;
        match uow.commit().await {
            Ok(()) => assert!(is_new),
            Err(Error::DuplicateEvent { keys, .. }) => {
                assert!(!is_new); // the whole unit of work is rolled back
                assert_eq!(
                    keys,
                    [("payment.order-paid".to_owned(), "order-1".to_owned())]
                );
            }
            Err(other) => return Err(other),
        }
    }
    Ok(())
}
