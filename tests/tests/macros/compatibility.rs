//! Valid code that resembles a mistake which the attributes explain.

use outbox_runtime::__private::HandlerRegistration;
use outbox_runtime::Skipped;
use outbox_runtime::prelude::*;
use sqlx::Sqlite;

#[domain_event(version = 1, name = "compatibility.paid")]
struct Paid {
    order_id: i64,
    #[serde(skip)]
    source: Skipped<&'static str>,
}

#[aggregate(table = "tickets")]
struct Ticket {
    id: i64,
    root: AggregateRoot,
}

fn paid() -> Envelope<Paid> {
    Envelope {
        event: Paid {
            order_id: 1,
            source: Skipped("test"),
        },
        metadata: crate::handlers::message(1, "").metadata,
    }
}

/// Handlers that call the methods of an extension trait, and return their results as an error.
macro_rules! extension {
    ($module:ident, $consumer:literal, $target:ty, [$($receiver:tt)+], $($uow:ident)+ => $used:expr) => {
        mod $module {
            use super::*;

            trait Extension: Sized {
                fn commit($($receiver)+) -> &'static str {
                    "commit"
                }

                fn rollback($($receiver)+) -> &'static str {
                    "rollback"
                }
            }

            impl Extension for $target {}

            #[idempotent_handler(consumer = $consumer, key = "{message_id}", crate = "outbox_runtime")]
            pub(super) async fn handle(
                event: Envelope<Paid>,
                $($uow)+: &mut UnitOfWork<'_, Sqlite>,
            ) -> Result<(), HandlerError> {
                Err(HandlerError::permanent(format!("{} {:?}", *event.source, $used)))
            }
        }
    };
}

extension!(on_value, "compatibility.value", UnitOfWork<'_, Sqlite>, [&mut self], uow => (uow.commit(), uow.rollback()));
extension!(on_reference, "compatibility.reference", &mut UnitOfWork<'_, Sqlite>, [&self], uow => (uow.commit(), uow.rollback()));
extension!(on_mutable, "compatibility.mutable", &mut UnitOfWork<'_, Sqlite>, [&mut self], mut uow => (uow.commit(), uow.rollback()));
extension!(nested, "compatibility.nested", UnitOfWork<'_, Sqlite>, [&mut self], mut uow => {
    #[allow(clippy::mut_mut)]
    let uow = &mut uow;
    (uow.commit(), uow.rollback())
});

#[tokio::test]
async fn a_commit_or_rollback_of_the_user_is_called() {
    let fixture = outbox_tests::sqlite().await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for result in [
        on_value::handle(paid(), &mut uow).await,
        on_reference::handle(paid(), &mut uow).await,
        on_mutable::handle(paid(), &mut uow).await,
        nested::handle(paid(), &mut uow).await,
    ] {
        let text = result.unwrap_err().to_string();
        assert_eq!(text, r#"test ("commit", "rollback")"#);
    }
}

struct OutOfStock;

impl From<OutOfStock> for CallError {
    fn from(_: OutOfStock) -> Self {
        Self::not_sent("out of stock")
    }
}

struct Wrapped<T>(T);

impl<T: Into<Error>> From<Wrapped<T>> for Error {
    fn from(wrapped: Wrapped<T>) -> Self {
        wrapped.0.into()
    }
}

#[derive(Debug, thiserror::Error)]
enum ShopError {
    #[error(transparent)]
    Outbox(#[from] Error),
    #[error(transparent)]
    Sql(#[from] sqlx::Error),
}

#[test]
fn a_conversion_of_the_user_is_called() {
    assert!(matches!(OutOfStock.into(), CallError::NotSent(_)));
    assert!(matches!(Wrapped(Error::ReadOnly).into(), Error::ReadOnly));
    assert!(matches!(sqlx::Error::RowNotFound.into(), ShopError::Sql(_)));
}

#[tokio::test]
async fn error_types_are_inferred() {
    async fn from_the_block() -> Result<u8> {
        let number = async { Ok::<_, Error>(1) }.await?;
        let numbers: Result<Vec<u8>, _> = [Ok(2), Err(Error::ReadOnly)].into_iter().collect();
        Ok(number + numbers?.iter().sum::<u8>())
    }

    fn from_a_bound<E>(error: E) -> Result<()>
    where
        Error: From<E>,
    {
        Err(error)?
    }

    assert!(matches!(from_the_block().await, Err(Error::ReadOnly)));
    assert!(matches!(
        from_a_bound(Error::ReadOnly),
        Err(Error::ReadOnly)
    ));
}

#[test]
fn a_converted_error_of_sqlx_shows_no_value() {
    let error = Error::from(sqlx::Error::ColumnDecode {
        index: "card".to_owned(),
        source: "invalid value 4111".into(),
    });
    let message = "the database failed while running the application's SQL";
    assert_eq!(error.to_string(), message);
    assert_eq!(
        format!("{error:?}"),
        format!("{message}: column card can't be decoded")
    );
}

#[external_call(name = "compatibility.charge", on_unknown = operator)]
async fn charge(event: &Paid, _: &Call) -> Result<i64, CallError> {
    Ok(event.order_id)
}

/// Each part of the signature is a fragment.
macro_rules! from_fragments {
    ($visibility:vis $name:ident, $bound:path, $after:path, $envelope:ty, $state:ty, $output:ty, $uow:ident, $body:block) => {
        #[idempotent_handler(consumer = "compatibility.fragments", key = "{message_id}", after = $after)]
        $visibility async fn $name<DB: $bound>(
            _: $envelope,
            $uow: &mut UnitOfWork<'_, DB>,
            _: Answer<i64>,
            _: $state,
        ) -> $output $body
    };
}

from_fragments!(
    fragments,
    Stores<self::Ticket>,
    self::charge,
    Envelope<Paid>,
    State<u8>,
    Result<()>,
    uow,
    { uow.get::<Ticket>(&1).await.map(drop) }
);

/// The macro writes the signatures, and its caller selects the types.
macro_rules! from_types {
    ($event:ty, $aggregate:ty, $database:ty, $saga:ty) => {
        #[external_call(name = "compatibility.refund", on_unknown = operator)]
        async fn refund(_: &$event, _: &Call, State(cents): State<u8>) -> Result<u8, CallError> {
            Ok(cents)
        }

        #[idempotent_handler(consumer = "compatibility.concrete", key = "{message_id}", after = $crate::compatibility::refund)]
        async fn concrete(_: Envelope<$event>, _: &mut UnitOfWork<'_, $database>) -> Result<()> {
            Ok(())
        }

        #[idempotent_handler(consumer = "compatibility.generic", key = "{event.order_id}")]
        async fn generic<DB>(event: Envelope<$event>, uow: &mut UnitOfWork<'_, DB>) -> Result<()>
        where
            DB: Stores<$aggregate>,
        {
            uow.get::<$aggregate>(&event.order_id).await.map(drop)
        }

        #[saga(consumer = "compatibility.saga", correlate = order_id)]
        impl $saga {
            fn paid(_: &$event, _: &mut SagaContext<$saga>) -> Self {
                Self
            }
        }
    };
}

#[saga(id = i64)]
struct Checkout;

from_types!(Paid, Ticket, Sqlite, Checkout);

#[test]
fn macros_can_define_handlers() {
    for (consumer, has_call) in [
        ("compatibility.fragments", true),
        ("compatibility.concrete", true),
        ("compatibility.generic", false),
        ("compatibility.saga", false),
    ] {
        let found: Vec<_> = HandlerRegistration::all()
            .filter(|handler| handler.consumer == consumer && handler.event_type == Paid::NAME)
            .map(|handler| handler.after.is_some())
            .collect();
        assert_eq!(found, [has_call], "{consumer}");
    }
}

#[test]
fn a_field_attribute_under_a_false_condition_has_no_effect() {
    #[outbox_runtime::aggregate(table = "conditional_notes")]
    struct ConditionalNote {
        id: i64,
        #[cfg_attr(not(test), aggregate(column = "renamed"))]
        body: String,
        root: outbox_runtime::AggregateRoot,
    }

    let mapping = <ConditionalNote as outbox_runtime::Persist<sqlx::Sqlite>>::table();
    let text = format!("{mapping:?}");
    assert!(text.contains("body") && !text.contains("renamed"), "{text}");
}
