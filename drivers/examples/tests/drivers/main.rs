//! The examples and outbox-sea-orm on real databases. The tests need `OUTBOX_TEST_POSTGRES_URL`.

mod database;
mod publishing;
mod sea_orm_handlers;
mod sea_orm_transactions;
mod service;
