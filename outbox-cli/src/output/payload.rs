//! The payload and the headers of a message, which only `--show-payload` prints.

use serde::ser::Error as _;
use serde::{Serialize, Serializer};
use serde_json::Value;

use super::or_dash;

/// Serializes a message. Unless `is_shown`, its payload and headers are `null`.
pub(crate) fn with_payload<S: Serializer>(
    message: &impl Serialize,
    is_shown: bool,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let mut json = serde_json::to_value(message).map_err(S::Error::custom)?;
    for name in ["payload", "headers"] {
        if let Some(hidden) = json.get_mut(name).filter(|_| !is_shown) {
            *hidden = Value::Null;
        }
    }
    json.serialize(serializer)
}

pub(crate) fn payload_fields(
    headers: Option<&str>,
    payload: &str,
    is_shown: bool,
) -> Vec<(&'static str, String)> {
    match is_shown {
        true => vec![
            ("headers", or_dash(headers)),
            ("payload", payload.to_owned()),
        ],
        false => vec![(
            "payload",
            format!("{} bytes (hidden; pass --show-payload)", payload.len()),
        )],
    }
}
