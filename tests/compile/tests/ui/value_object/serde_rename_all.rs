use outbox_runtime::prelude::*;

#[value_object]
#[derive(serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Open,
    OnHold,
}

#[value_object(rename_all = "PascalCase")]
#[derive(serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Silenced {
    OnHold,
}

fn main() {}
