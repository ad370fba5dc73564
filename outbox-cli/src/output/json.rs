use anyhow::Result;
use outbox_runtime::inspect::text::{hide_passwords, visible};
use serde::Serialize;

use super::PAYLOAD_FIELDS;

/// One line of JSON, without passwords. Invisible characters are escapes, so they keep their value.
pub(super) fn line(value: &impl Serialize) -> Result<String> {
    let json = serde_json::to_string(value)?;
    let (mut line, mut rest, mut previous) = (String::new(), json.as_str(), String::new());
    // A `Value` would change the order of the fields, so this visits the strings in the text.
    while let Some(start) = rest.find('"') {
        let (before, from_string) = rest.split_at(start);
        let mut strings = serde_json::Deserializer::from_str(from_string).into_iter::<String>();
        let string = strings.next().transpose()?.unwrap_or_default();
        let is_payload = before == ":" && PAYLOAD_FIELDS.contains(&previous.as_str());
        line += before;
        line += &match is_payload {
            true => serde_json::to_string(&string)?,
            false => serde_json::to_string(&hide_passwords(&string))?,
        };
        rest = from_string.split_at(strings.byte_offset()).1;
        previous = string;
    }
    Ok(format!("{}{rest}\n", visible(&line)))
}
