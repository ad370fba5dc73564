use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub enum Stored {
    #[value_object(rename = "done")]
    Done,
}

#[domain_event(version = 1)]
#[derive(serde::Serialize, serde::Deserialize)]
#[serde(untagged)]
pub enum Untagged {
    #[serde(rename = "done")]
    Done { item: i64 },
}

#[domain_event(transparent)]
pub enum Renamed {
    #[serde(rename = "item.done")]
    Done(Untagged),
}

#[domain_event(transparent)]
pub enum OnTheField {
    Done(#[domain_event(name = "item.done")] Untagged),
}

fn main() {}
