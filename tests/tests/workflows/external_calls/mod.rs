//! External calls happen once, whatever the provider, the process and the operator do.

mod deployments;
mod direct;
mod holds;
mod kills;
mod limits;
mod operators;
mod order;
mod rates;
mod restore;
mod results;
mod shop;
mod statements;
mod transfers;
