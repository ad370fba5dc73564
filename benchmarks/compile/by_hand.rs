use std::time::Duration;

use outbox_runtime::__private::{
    AggregateRegistration, AggregateRows, BoxDynError, BoxFuture, ColumnTypes, ColumnValue, Columns, EventRegistration,
    HandlerCall, HandlerEntry, HandlerRegistration, KeyError, KeyWriter, LazyLock, Message,
    Output, Persist, RaisedBy, RowLock, StateRequirement, TableMapping, add_json, failed, inventory,
    load_mapped, open,
};
use outbox_runtime::{Error, EventSet};
use outbox_runtime::prelude::*;
use serde::{Deserialize, Serialize};
use sqlx::{Database, Sqlite};
use time::OffsetDateTime;

use crate::parcelMM::{ParcelMMPacked, ParcelMMSent};
use crate::{Address, CarrierId, CustomerId, Limits};

typed_id! { pub struct ParcelNNId(String); }

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ParcelNNPacked {
    pub parcel_id: ParcelNNId,
    pub customer_id: CustomerId,
    pub weight_grams: i64,
    pub width_mm: i64,
    pub height_mm: i64,
    pub note: Option<String>,
    pub destination: Address,
    pub packed_at: OffsetDateTime,
}

impl DomainEvent for ParcelNNPacked {
    const NAME: &'static str = "parcelNN.packed";
    const VERSION: u32 = 1;

    fn business_key(&self) -> Result<Option<String>, KeyError> {
        let mut key = KeyWriter::new();
        key.value(&self.parcel_id);
        key.literal(":packed");
        key.finish().map(Some)
    }
}

inventory::submit! {
    EventRegistration {
        name: "parcelNN.packed",
        version: 1,
        key: "",
        fields: &[],
        trace: outbox_runtime::__private::trace::<ParcelNNPacked>,
        rust_type: concat!(module_path!(), "::ParcelNNPacked"),
        file: file!(),
        line: line!(),
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ParcelNNSent {
    pub parcel_id: ParcelNNId,
    pub customer_id: CustomerId,
    pub carrier_id: CarrierId,
    pub price_cents: i64,
    pub currency: String,
    pub express: bool,
    pub tags: Vec<String>,
}

impl DomainEvent for ParcelNNSent {
    const NAME: &'static str = "parcelNN.sent";
    const VERSION: u32 = 1;

    fn business_key(&self) -> Result<Option<String>, KeyError> {
        let mut key = KeyWriter::new();
        key.value(&self.parcel_id);
        key.literal(":");
        key.value(&self.carrier_id);
        key.finish().map(Some)
    }
}

inventory::submit! {
    EventRegistration {
        name: "parcelNN.sent",
        version: 1,
        key: "",
        fields: &[],
        trace: outbox_runtime::__private::trace::<ParcelNNSent>,
        rust_type: concat!(module_path!(), "::ParcelNNSent"),
        file: file!(),
        line: line!(),
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ParcelNNDelivered {
    pub parcel_id: ParcelNNId,
    pub customer_id: CustomerId,
    pub carrier_id: CarrierId,
    pub signed_by: Option<String>,
    pub attempts: i64,
    pub delivered_at: OffsetDateTime,
}

impl DomainEvent for ParcelNNDelivered {
    const NAME: &'static str = "parcelNN.delivered";
    const VERSION: u32 = 1;
}

inventory::submit! {
    EventRegistration {
        name: "parcelNN.delivered",
        version: 1,
        key: "",
        fields: &[],
        trace: outbox_runtime::__private::trace::<ParcelNNDelivered>,
        rust_type: concat!(module_path!(), "::ParcelNNDelivered"),
        file: file!(),
        line: line!(),
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ParcelNNReturned {
    pub parcel_id: ParcelNNId,
    pub customer_id: CustomerId,
    pub carrier_id: CarrierId,
    pub reason: String,
    pub attempts: i64,
    pub refund_cents: i64,
    pub currency: String,
    pub destination: Address,
    pub tags: Vec<String>,
    pub returned_at: OffsetDateTime,
}

impl DomainEvent for ParcelNNReturned {
    const NAME: &'static str = "parcelNN.returned";
    const VERSION: u32 = 1;

    fn business_key(&self) -> Result<Option<String>, KeyError> {
        let mut key = KeyWriter::new();
        key.value(&self.parcel_id);
        key.literal(":");
        key.value(&self.reason);
        key.literal(":");
        key.value(&self.attempts);
        key.finish().map(Some)
    }
}

inventory::submit! {
    EventRegistration {
        name: "parcelNN.returned",
        version: 1,
        key: "",
        fields: &[],
        trace: outbox_runtime::__private::trace::<ParcelNNReturned>,
        rust_type: concat!(module_path!(), "::ParcelNNReturned"),
        file: file!(),
        line: line!(),
    }
}

#[derive(Debug)]
pub struct ParcelNN {
    id: ParcelNNId,
    customer_id: CustomerId,
    carrier_id: Option<CarrierId>,
    status: String,
    weight_grams: i64,
    price_cents: i64,
    note: Option<String>,
    express: bool,
    destination: Address,
    root: AggregateRoot,
}

impl Aggregate for ParcelNN {
    type Id = ParcelNNId;
    const TYPE: &'static str = "ParcelNN";

    fn id(&self) -> &ParcelNNId {
        &self.id
    }

    fn root(&self) -> &AggregateRoot {
        &self.root
    }

    fn root_mut(&mut self) -> &mut AggregateRoot {
        &mut self.root
    }
}

impl Raises<ParcelNNPacked> for ParcelNN {}
impl Raises<ParcelNNSent> for ParcelNN {}
impl Raises<ParcelNNDelivered> for ParcelNN {}
impl Raises<ParcelNNReturned> for ParcelNN {}

impl ParcelNN {
    fn raise<E: DomainEvent + RaisedBy<Self>>(&mut self, event: E) {
        self.root.record(event);
    }

    fn table() -> &'static TableMapping {
        static TABLE: LazyLock<TableMapping> = LazyLock::new(|| {
            TableMapping::new("parcelNN", "id", "version")
                .column("customer_id")
                .column("carrier_id")
                .column("status")
                .column("weight_grams")
                .column("price_cents")
                .column("note")
                .column("express")
                .column("destination")
        });
        &TABLE
    }
}

impl<DB: Backend> Persist<DB> for ParcelNN
where
    ParcelNNId: ColumnValue<DB>,
    CustomerId: ColumnValue<DB>,
    Option<CarrierId>: ColumnValue<DB>,
    String: ColumnValue<DB>,
    i64: ColumnValue<DB>,
    Option<String>: ColumnValue<DB>,
    bool: ColumnValue<DB>,
{
    const __LOADS_MAPPED: bool = true;

    fn load<'a>(
        connection: &'a mut DB::Connection,
        ids: &'a [ParcelNNId],
        lock: RowLock,
    ) -> BoxFuture<'a, Result<Vec<Self>, sqlx::Error>> {
        load_mapped::<DB, Self>(connection, ids, lock)
    }

    fn read(rows: &AggregateRows<'_, DB>) -> Result<Self, sqlx::Error> {
        let mut columns = Columns::<DB>::starting_at(rows.root(), 0);
        Ok(Self {
            id: columns.value()?,
            customer_id: columns.value()?,
            carrier_id: columns.value()?,
            status: columns.value()?,
            weight_grams: columns.value()?,
            price_cents: columns.value()?,
            note: columns.value()?,
            express: columns.value()?,
            destination: columns.json()?,
            root: AggregateRoot::at_version(columns.version()?),
        })
    }

    fn table() -> Option<&'static TableMapping> {
        Some(Self::table())
    }

    fn column_types(types: &mut ColumnTypes<DB>) {
        types.value::<ParcelNNId>();
        types.value::<CustomerId>();
        types.value::<Option<CarrierId>>();
        types.value::<String>();
        types.value::<i64>();
        types.value::<i64>();
        types.value::<Option<String>>();
        types.value::<bool>();
        types.json::<Address>();
        types.version();
    }

    fn write_id(id: &ParcelNNId, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        output.add(id)
    }

    fn bind_others(&self, arguments: &mut <DB as Database>::Arguments) -> Result<(), BoxDynError> {
        DB::add(arguments, &self.customer_id)?;
        DB::add(arguments, &self.carrier_id)?;
        DB::add(arguments, &self.status)?;
        DB::add(arguments, &self.weight_grams)?;
        DB::add(arguments, &self.price_cents)?;
        DB::add(arguments, &self.note)?;
        DB::add(arguments, &self.express)?;
        add_json::<DB, _>(&mut Output::Arguments(arguments), &self.destination, "destination")
    }
}

inventory::submit! {
    AggregateRegistration {
        aggregate_type: "ParcelNN",
        table: ParcelNN::table,
        column_types: |types| {
            if let Some(types) = types.downcast_mut() {
                <ParcelNN as Persist<Sqlite>>::column_types(types);
            }
        },
        rust_type: concat!(module_path!(), "::ParcelNN"),
        file: file!(),
        line: line!(),
    }
}

pub async fn weigh(
    event: Envelope<ParcelMMPacked>,
    uow: &mut UnitOfWork<'_, Sqlite>,
    State(limits): State<Limits>,
) -> Result<(), Error> {
    let id = ParcelNNId::from(event.parcel_id.as_inner().clone());
    let mut parcel = uow.get::<ParcelNN>(&id).await?;
    parcel.weigh(event.weight_grams.min(limits.grams));
    uow.save(&mut parcel).await
}

fn weigh_key(message: &Message) -> Result<String, HandlerError> {
    let event = open(message, ParcelMMPacked::__open)?;
    let mut key = KeyWriter::new();
    key.value(&event.parcel_id);
    key.literal(":v1");
    key.finish().map_err(HandlerError::permanent)
}

fn weigh_call(call: HandlerCall<'_, Sqlite>) -> BoxFuture<'_, Result<(), HandlerError>> {
    Box::pin(async move {
        let event = open(call.message, ParcelMMPacked::__open)?;
        let limits = call.states.extract::<Limits>()?;
        let outcome = weigh(event, call.unit_of_work, limits).await;
        outcome.map_err(|error| failed(error.failure_kind(), error))
    })
}

inventory::submit! {
    HandlerRegistration {
        consumer: "parcelNN.weigh",
        event_type: ParcelMMPacked::NAME,
        versions: (ParcelMMPacked::OLDEST_VERSION, ParcelMMPacked::VERSION),
        timeout: Some(Duration::from_secs(300)),
        is_timeout_set: false,
        after: None,
        renamed_from: &[],
        start: None,
        key: weigh_key,
        key_text: "",
        key_has_sequence: false,
        template: None,
        is_unique_across_tenants: false,
        needs_tenant: true,
        is_grouped: false,
        decode: |version, payload| ParcelMMPacked::decode(version, payload).map(drop),
        wrapped: &[],
        states: || vec![StateRequirement::of::<Limits>()],
        entries: &[&HandlerEntry::<Sqlite> { call: weigh_call }],
        function: concat!(module_path!(), "::weigh"),
        file: file!(),
        line: line!(),
    }
}

pub async fn price(
    event: Envelope<ParcelMMSent>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), Error> {
    let id = ParcelNNId::from(event.parcel_id.as_inner().clone());
    let mut parcel = uow.get::<ParcelNN>(&id).await?;
    parcel.price(event.price_cents + 1);
    uow.save(&mut parcel).await
}

fn price_key(message: &Message) -> Result<String, HandlerError> {
    let event = open(message, ParcelMMSent::__open)?;
    let aggregate = message.metadata.aggregate.as_ref();
    let mut key = KeyWriter::new();
    key.optional(aggregate.map(|aggregate| &aggregate.aggregate_type));
    key.literal(":");
    key.value(&event.parcel_id);
    key.literal(":");
    key.value(&event.carrier_id);
    key.finish().map_err(HandlerError::permanent)
}

fn price_call(call: HandlerCall<'_, Sqlite>) -> BoxFuture<'_, Result<(), HandlerError>> {
    Box::pin(async move {
        let event = open(call.message, ParcelMMSent::__open)?;
        let outcome = price(event, call.unit_of_work).await;
        outcome.map_err(|error| failed(error.failure_kind(), error))
    })
}

inventory::submit! {
    HandlerRegistration {
        consumer: "parcelNN.price",
        event_type: ParcelMMSent::NAME,
        versions: (ParcelMMSent::OLDEST_VERSION, ParcelMMSent::VERSION),
        timeout: Some(Duration::from_secs(300)),
        is_timeout_set: false,
        after: None,
        renamed_from: &[],
        start: None,
        key: price_key,
        key_text: "",
        key_has_sequence: false,
        template: None,
        is_unique_across_tenants: false,
        needs_tenant: true,
        is_grouped: false,
        decode: |version, payload| ParcelMMSent::decode(version, payload).map(drop),
        wrapped: &[],
        states: Vec::new,
        entries: &[&HandlerEntry::<Sqlite> { call: price_call }],
        function: concat!(module_path!(), "::price"),
        file: file!(),
        line: line!(),
    }
}
