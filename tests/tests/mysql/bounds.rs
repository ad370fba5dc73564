//! The feature `mysql` breaks no program whose types support only the other databases.

use outbox_runtime::prelude::*;
use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::{Database, Decode, Encode, Postgres, Sqlite, Type};

use crate::{app, refusal};

struct Code(i64);

trait HasCodes {}

macro_rules! code_on {
    ($($database:ty),+) => {$(
        impl HasCodes for $database {}

        impl Type<$database> for Code {
            fn type_info() -> <$database as Database>::TypeInfo {
                <i64 as Type<$database>>::type_info()
            }
        }

        impl Encode<'_, $database> for Code {
            fn encode_by_ref(
                &self,
                buffer: &mut <$database as Database>::ArgumentBuffer,
            ) -> Result<IsNull, BoxDynError> {
                Encode::<$database>::encode_by_ref(&self.0, buffer)
            }
        }

        impl<'r> Decode<'r, $database> for Code {
            fn decode(value: <$database as Database>::ValueRef<'r>) -> Result<Self, BoxDynError> {
                <i64 as Decode<$database>>::decode(value).map(Self)
            }
        }
    )+};
}

code_on!(Postgres, Sqlite);

#[aggregate]
pub struct Voucher {
    id: i64,
    code: Code,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
struct Redeemed {
    voucher: i64,
}

#[idempotent_handler(consumer = "needs_aggregate", key = "{message_id}")]
async fn needs_aggregate<DB: Stores<Voucher>>(
    event: Envelope<Redeemed>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    uow.get::<Voucher>(&event.voucher).await.map(drop)
}

#[idempotent_handler(consumer = "needs_trait", key = "{message_id}")]
async fn needs_trait<DB>(_: Envelope<Redeemed>, _: &mut UnitOfWork<'_, DB>) -> Result<()>
where
    DB: Backend + HasCodes,
{
    Ok(())
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_handler_whose_bounds_do_not_hold_is_refused_at_startup() {
    let (mysql, sqlite) = (outbox_tests::mysql().await, outbox_tests::sqlite().await);
    for handler in ["needs_aggregate", "needs_trait"] {
        let select = move |name: &str| name == handler;
        let text = refusal(app(&mysql.outbox).select_consumers(select)).await;
        assert!(text.contains(handler) && text.contains("MySQL"), "{text}");

        let running = app(&sqlite.outbox).select_consumers(select).start().await;
        running.unwrap().shutdown().await.unwrap();
    }
}
