use outbox_runtime::prelude::*;

#[value_object]
#[derive(Debug, Clone)]
pub enum OfSqlx {
    #[sqlx(rename = "open")]
    Open,
    #[sqlx(rename = "paid")]
    Paid,
}

#[value_object]
pub enum OfSerde {
    #[serde(rename = "open")]
    Open,
}

#[value_object]
#[derive(serde::Serialize)]
pub enum OfAnotherDerive {
    #[serde(alias = "New")]
    Open,
}

#[value_object]
pub enum OfAnAggregate {
    #[aggregate(column = "open")]
    Open,
}

fn main() {}
