//! Listings that start no app. The others are programs of their own, because an app finds all handlers of its program.
#![allow(dead_code, reason = "listings show more than their tests use")]

mod aggregate;
mod changing_fields;
mod custom_persistence;
mod domain_event;
mod edits;
mod models;
mod options;
mod unit_of_work;
