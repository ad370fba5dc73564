//! Applies a [`Conversion`] to the binary format of a value. MySQL rounds a time that does not fit, and MariaDB cuts it.

use sqlx::TypeInfo;
use sqlx::mysql::MySqlTypeInfo;

use super::values::is_text;
use crate::store::mapping::conversion::Conversion;

/// Cuts a time. Returns whether the column then keeps the value; `None` for `NULL` and for bytes of another format.
pub(super) fn fit(conversion: &Conversion, ty: &MySqlTypeInfo, encoded: &mut [u8]) -> Option<bool> {
    match (conversion, ty.name()) {
        // After the length and at least seven bytes, the microseconds are optional.
        (Conversion::Time { unit, may_cut }, "DATETIME" | "TIMESTAMP" | "TIME") => {
            let bytes = encoded.get_mut(8..)?.last_chunk_mut()?;
            let micros = u32::from_le_bytes(*bytes);
            let rest = micros % unit;
            *bytes = (micros - rest).to_le_bytes();
            Some(*may_cut || rest == 0)
        }
        (_, "DOUBLE") => {
            Some(conversion.keeps_float(f64::from_le_bytes(*encoded.first_chunk()?), false))
        }
        (_, "FLOAT") => {
            let number = f32::from_le_bytes(*encoded.first_chunk()?);
            Some(conversion.keeps_float(number.into(), true))
        }
        (_, name) if name == "DECIMAL" || is_text(ty) => {
            Some(conversion.keeps_decimal(decimal_places(encoded)?))
        }
        _ => None,
    }
}

/// The places that a decimal needs. It is a text after its length, and `bigdecimal` can write an exponent.
fn decimal_places(encoded: &[u8]) -> Option<i64> {
    // From 251 on, the length has a marker and two more bytes.
    let start = if *encoded.first()? < 251 { 1 } else { 3 };
    let text = str::from_utf8(encoded.get(start..)?).ok()?;
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let point = digits.find('.').unwrap_or(digits.len());
    let last = digits.rfind(|digit| matches!(digit, '1'..='9'))?;
    let places = i64::try_from(last).ok()? - i64::try_from(point).ok()? + i64::from(last < point);
    places.checked_sub(exponent.parse().ok()?)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_decimal_needs_the_places_up_to_its_last_digit() {
        let places = |text: &str| super::decimal_places(format!("\x01{text}").as_bytes());
        let texts = ["19.900", "-0.05", "7", "100.0", "1.5E-7", "15e+1", "0.000"];
        let expected = [1, 2, 0, -2, 8, -1].map(Some);
        assert_eq!(texts.map(places)[..], [&expected[..], &[None]].concat());
    }
}
