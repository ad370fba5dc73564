//! An attribute on a variant is accepted if a derive reads it. `tests/compile/` has the errors for the others.

use outbox_runtime::prelude::*;
use serde::{Deserialize, Serialize};

#[derive(Debug, PartialEq, Deserialize)]
#[value_object]
pub enum DerivedAbove {
    #[serde(alias = "Former")]
    Current,
}

#[value_object]
#[derive(Serialize)]
pub enum DerivedBelow {
    #[serde(rename = "open")]
    #[value_object(rename = "open")]
    Open,
}

#[domain_event(version = 1, name = "variants.stored")]
pub enum Stored {
    #[serde(rename = "done", alias = "finished")]
    Done,
}

#[domain_event(transparent)]
#[derive(Serialize)]
pub enum Wrapping {
    #[serde(rename = "stored")]
    Stored(Stored),
}

#[test]
fn serde_reads_the_attributes_of_the_variants() {
    let former: DerivedAbove = serde_json::from_str(r#""Former""#).unwrap();
    assert_eq!(former, DerivedAbove::Current);
    assert_eq!(
        serde_json::to_string(&DerivedBelow::Open).unwrap(),
        r#""open""#
    );
    let wrapped = serde_json::to_string(&Wrapping::Stored(Stored::Done)).unwrap();
    assert_eq!(wrapped, r#"{"stored":"done"}"#);
}
