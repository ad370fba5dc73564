use crate::broker::cloud_events::{Binding, CloudEventError, ContentMode, encode};
use crate::domain::Message;

#[doc(hidden)]
#[deprecated = "use `encode`"]
pub fn binary(
    message: &Message,
    binding: Binding,
) -> Result<Vec<(String, String)>, CloudEventError> {
    let headers = encode(message, ContentMode::Binary, binding)?.headers;
    let headers = headers
        .into_iter()
        .map(|(name, value)| (name, value.into_owned()));
    Ok(headers.collect())
}

#[doc(hidden)]
#[deprecated = "use `encode`"]
pub fn structured(message: &Message) -> Result<String, CloudEventError> {
    // The binding only affects headers.
    let encoded = encode(message, ContentMode::Structured, Binding::NATS)?;
    Ok(encoded.body.into_owned())
}
