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
}
// ANCHOR_END: name

/// An event of the ordering service, with the fields that this service needs.
#[domain_event(version = 1, name = "ordering.order-placed")]
pub struct PlacedOrder {
    pub order_id: String,
}

#[test]
fn other_fields_are_ignored() -> Result<(), DecodeError> {
    let event = PlacedOrder::decode(1, r#"{"order_id":"order-1","total_cents":12000}"#)?;
    assert_eq!(event.order_id, "order-1");
    Ok(())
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
/// An order is paid once, even if the payment is reported twice.
#[domain_event(version = 1, key = "{order_id}:OrderPaid:v1")]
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

    for attempt in 1..=2 {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise(OrderPaid {
            order_id: "order-1".to_owned(),
            cents: 12_000,
        })?;
        match uow.commit().await {
            Ok(()) => assert_eq!(attempt, 1),
            Err(Error::DuplicateEvent { keys, .. }) => {
                assert_eq!(attempt, 2); // the whole unit of work is rolled back
                assert_eq!(
                    keys,
                    [("OrderPaid".to_owned(), "order-1:OrderPaid:v1".to_owned())]
                );
            }
            Err(other) => return Err(other),
        }
    }
    Ok(())
}
