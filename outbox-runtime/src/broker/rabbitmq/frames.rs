//! Repairs received frames that lapin can't parse. It has no I/O.
//!
//! RabbitMQ passes on any bytes in the short strings of a message, such as its correlation id. lapin requires UTF-8,
//! and would end the connection of all queues with each delivery of that message. The formats are in section 4.2 of
//! the specification of AMQP 0-9-1.

use lapin::types::parsing::parse_field_table;
use sha2::{Digest, Sha256};

/// The header that replaces a table of headers that can't be parsed. It has the bytes of that table.
pub(super) const INVALID_HEADERS: &str = "outbox-invalid-headers";

// The types of frames.
const METHOD: u8 = 1;
const CONTENT_HEADER: u8 = 2;
/// The type, the channel and the size of a frame. Its payload and one more byte follow.
const START_BYTES: usize = 7;
/// A larger frame is not buffered. The default limit of RabbitMQ is 128 KiB.
const MAX_BYTES: usize = 16 << 20;
/// The class and the method of `basic.deliver`.
const DELIVER: [u8; 4] = [0, 60, 0, 60];

#[derive(Clone, Copy)]
enum Field {
    Bytes(usize),
    Text,
    Table,
}

use Field::{Bytes, Table, Text};

/// The properties of a message, in the order of their flags.
const PROPERTIES: [Field; 14] = [
    Text,
    Text,
    Table,
    Bytes(1),
    Bytes(1),
    Text,
    Text,
    Text,
    Text,
    Bytes(8),
    Text,
    Text,
    Text,
    Text,
];

/// Splits the received bytes into frames.
#[derive(Default)]
pub(super) struct FrameRepair {
    /// The start of an incomplete frame.
    input: Vec<u8>,
    /// The number of next bytes that need no check.
    unchecked: usize,
}

impl FrameRepair {
    /// Takes received bytes, and appends those that lapin can read to `output`.
    pub(super) fn feed(&mut self, bytes: &[u8], output: &mut Vec<u8>) {
        self.input.extend_from_slice(bytes);
        let mut rest = self.input.as_slice();
        loop {
            let unchecked;
            (unchecked, rest) = rest.split_at(self.unchecked.min(rest.len()));
            output.extend_from_slice(unchecked);
            self.unchecked -= unchecked.len();
            let Some(&[kind, _, _, size @ ..]) = rest.first_chunk::<START_BYTES>() else {
                break;
            };
            let length = (u32::from_be_bytes(size) as usize).saturating_add(START_BYTES + 1);
            if !matches!(kind, METHOD | CONTENT_HEADER) || length > MAX_BYTES {
                self.unchecked = length;
                continue;
            }
            let Some(frame) = rest.split_off(..length) else {
                break;
            };
            let start = output.len();
            if repair(frame, output).is_none() {
                output.truncate(start);
                output.extend_from_slice(frame);
            }
        }
        let used = self.input.len() - rest.len();
        self.input.drain(..used);
    }
}

/// Appends the frame with valid fields. Returns `None` if it is not a part of a delivery, or is cut off.
fn repair(mut frame: &[u8], output: &mut Vec<u8>) -> Option<()> {
    let (start, kind) = (output.len(), *frame.first()?);
    copy(Bytes(START_BYTES), &mut frame, output)?;
    if kind == CONTENT_HEADER {
        // The class, the weight and the size of the body come before the flags.
        let flags = u16::from_be_bytes(*frame.get(12..)?.first_chunk()?);
        copy(Bytes(14), &mut frame, output)?;
        for (index, field) in PROPERTIES.into_iter().enumerate() {
            if flags & (0x8000 >> index) != 0 {
                copy(field, &mut frame, output)?;
            }
        }
    } else if frame.starts_with(&DELIVER) {
        // The consumer, the delivery's tag and flag, the exchange and the routing key.
        for field in [Bytes(DELIVER.len()), Text, Bytes(9), Text, Text] {
            copy(field, &mut frame, output)?;
        }
    } else {
        return None;
    }
    output.extend_from_slice(frame);
    let size = u32::try_from(output.len() - start - START_BYTES - 1).ok()?;
    output
        .get_mut(start + 3..start + START_BYTES)?
        .copy_from_slice(&size.to_be_bytes());
    Some(())
}

fn copy(field: Field, input: &mut &[u8], output: &mut Vec<u8>) -> Option<()> {
    match field {
        Bytes(count) => output.extend_from_slice(input.split_off(..count)?),
        Text => {
            let length = usize::from(*input.split_off_first()?);
            let bytes = input.split_off(..length)?;
            match str::from_utf8(bytes) {
                Ok(text) => write_text(text, output)?,
                // Different ids stay different, and have at most 255 bytes.
                Err(_) if length < 128 => write_text(&hex::encode(bytes), output)?,
                Err(_) => write_text(&hex::encode(Sha256::digest(bytes)), output)?,
            }
        }
        Table => {
            let length = u32::from_be_bytes(*input.first_chunk()?) as usize;
            let table = input.split_off(..length.checked_add(4)?)?;
            if parse_field_table(table).is_err() {
                // A table has the form of a byte array, whose type is `x`.
                output.extend(
                    u32::try_from(INVALID_HEADERS.len() + 2 + table.len())
                        .ok()?
                        .to_be_bytes(),
                );
                write_text(INVALID_HEADERS, output)?;
                output.push(b'x');
            }
            output.extend_from_slice(table);
        }
    }
    Some(())
}

fn write_text(text: &str, output: &mut Vec<u8>) -> Option<()> {
    output.push(text.len().try_into().ok()?);
    output.extend_from_slice(text.as_bytes());
    Some(())
}

#[cfg(test)]
mod tests {
    use fastrand::Rng;
    use lapin::protocol::basic::parse_properties;

    use super::*;

    fn frame(kind: u8, payload: &[u8]) -> Vec<u8> {
        [
            &[kind, 0, 1],
            &(payload.len() as u32).to_be_bytes()[..],
            payload,
            &[0xce],
        ]
        .concat()
    }

    fn random_bytes(rng: &mut Rng, count: usize, highest: u8) -> Vec<u8> {
        (0..count).map(|_| rng.u8(..=highest)).collect()
    }

    fn random_properties(rng: &mut Rng) -> Vec<u8> {
        let (flags, highest) = (rng.u16(..) & !3, if rng.bool() { 127 } else { 255 });
        let mut bytes = flags.to_be_bytes().to_vec();
        for (index, field) in PROPERTIES.into_iter().enumerate() {
            let length = rng.u8(..);
            let text = [vec![length], random_bytes(rng, length.into(), highest)].concat();
            bytes.extend(match field {
                _ if flags & (0x8000 >> index) == 0 => Vec::new(),
                Bytes(count) => random_bytes(rng, count, 255),
                Text => text,
                Table => [&(text.len() as u32 + 1).to_be_bytes()[..], &text, b"V"].concat(),
            });
        }
        bytes
    }

    #[test]
    fn any_properties_can_be_parsed_and_valid_frames_stay_the_same() {
        let (mut rng, mut repair) = (Rng::with_seed(1), FrameRepair::default());
        for _ in 0..500 {
            let properties = random_properties(&mut rng);
            let body = frame(3, &random_bytes(&mut rng, 40, 255));
            let input = [
                frame(CONTENT_HEADER, &[&[0; 12], &properties[..]].concat()),
                body.clone(),
            ]
            .concat();
            let mut output = Vec::new();
            for chunk in input.chunks(rng.usize(1..300)) {
                repair.feed(chunk, &mut output);
            }
            assert_eq!(output == input, parse_properties(&properties[..]).is_ok());
            let payload = &output[START_BYTES..output.len() - body.len() - 1];
            assert!(parse_properties(&payload[12..]).unwrap().0.is_empty());
            assert_eq!(output, [frame(CONTENT_HEADER, payload), body].concat());
        }
    }

    #[test]
    fn other_protocols_and_short_frames_reach_the_client() {
        let short = [
            frame(CONTENT_HEADER, &[0xff; 15]),
            frame(METHOD, &DELIVER),
            frame(METHOD, &[]),
        ]
        .concat();
        for input in [&b"AMQP\0\0\x09\x01"[..], b"HTTP/1.1 400", &short] {
            let mut output = Vec::new();
            FrameRepair::default().feed(input, &mut output);
            assert_eq!(output, input);
        }
    }
}
