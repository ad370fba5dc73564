use std::fmt::Write;

use sha2::{Digest, Sha256};

/// The length of the hash at the end of a shortened text: `~` and 32 hexadecimal digits.
const HASH: usize = 33;

/// Encodes any text as part of a broker's name. Different texts give different results.
///
/// Letters, digits, `_` and `-` are not changed, and neither are dots with `keep_dots`. Each other
/// byte becomes `escape` and two hexadecimal digits. A result of more than `longest` bytes is
/// shortened and ends with a hash.
pub(crate) fn name_part(text: &str, escape: char, keep_dots: bool, longest: usize) -> String {
    let mut part = String::with_capacity(text.len());
    for byte in text.bytes() {
        match byte {
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'_' | b'-' => part.push(byte.into()),
            b'.' if keep_dots => part.push('.'),
            _ => {
                // Writing to a string does not fail.
                let _ = write!(part, "{escape}{byte:02X}");
            }
        }
    }
    if part.len() > longest {
        part.truncate(longest.saturating_sub(HASH));
        part.push('~');
        part += &hex::encode(Sha256::digest(text).split_at(16).0);
    }
    part
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn different_texts_have_different_parts() {
        let part = |text: &str| name_part(text, '%', false, 80);
        assert_eq!(part("order-17_a"), "order-17_a");
        assert_eq!(part("a.b *>ö%"), "a%2Eb%20%2A%3E%C3%B6%25");
        assert_eq!(name_part("order.placed", '=', true, 80), "order.placed");
        let long = "é".repeat(5_000);
        assert_eq!(part(&long).len(), 80);
        assert_ne!(part(&long), part(&format!("{long}x")));
    }
}
