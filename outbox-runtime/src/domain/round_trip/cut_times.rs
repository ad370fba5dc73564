//! Finds out whether a value may contain a time whose format cuts digits.
//!
//! Such a value differs from its copy only by `PartialEq`, like one with a skipped field, and must not be refused. A
//! serializer can't see that a number or a text is a time. So each one that the program's own code has written counts.

use std::any::type_name;
use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};

use serde::Serialize;
use serde::de::DeserializeOwned;
use uuid::Uuid;

use super::walk::{Finding, walk_with_writers};

/// The crates whose types write all their digits.
const EXACT_CRATES: [&str; 9] = [
    "alloc",
    "chrono",
    "core",
    "jiff",
    "rust_decimal",
    "serde_json",
    "std",
    "time",
    "uuid",
];

/// The wrapper that serde's derive puts around a field with `with` or `serialize_with`.
const SERIALIZE_WITH: &str = "__SerializeWith";

const NANOSECONDS: &str = ".123456789";

/// The code that writes a part of a value.
#[derive(Clone, Copy)]
pub(super) enum Writer {
    /// The walk does not look for times.
    Ignored,
    /// The `Serialize` of a type.
    Type { name: &'static str, size: usize },
    /// A function or a conversion. It also decides what the parts below it contain.
    Conversion,
}

impl Writer {
    /// The writer of a value inside of this one.
    pub(super) fn enter<T: ?Sized>(self, value: &T) -> Self {
        match self {
            Self::Type { .. } => Self::of(value),
            _ => self,
        }
    }

    pub(super) fn of<T: ?Sized>(value: &T) -> Self {
        let (name, size) = (type_name::<T>(), size_of_val(value));
        match name.contains(SERIALIZE_WITH) {
            true => Self::Conversion,
            false => Self::Type { name, size },
        }
    }

    /// The writer of a struct's fields. With `#[serde(into)]`, a type writes a struct of another name.
    pub(super) fn of_struct(self, written: &str) -> Self {
        match self {
            Self::Type { name, .. } if !name.contains(written) => Self::Conversion,
            _ => self,
        }
    }

    /// Whether a scalar of this size can have fewer digits than its source.
    pub(super) fn may_cut(self, written: usize) -> bool {
        match self {
            Self::Ignored => false,
            Self::Conversion => true,
            Self::Type { name, size } => {
                // A reference and a `Box` have the size of a pointer, whatever they contain.
                let is_newtype = size == written && !name.contains(['&', '<']);
                let paths = name.split(|c: char| !c.is_alphanumeric() && !"_:".contains(c));
                let mut crates = paths.filter_map(|path| Some(path.split_once("::")?.0));
                !is_newtype && !crates.all(|name| EXACT_CRATES.contains(&name))
            }
        }
    }

    /// As [`may_cut`](Self::may_cut), for a text. A time of day is left to [`cuts_a_time_of_day`].
    pub(super) fn may_cut_text(self, text: &str) -> bool {
        self.may_cut(size_of::<String>())
            && text.contains(|c: char| c.is_ascii_digit())
            && Uuid::try_parse(text).is_err()
            && end_of_seconds(text).is_none()
    }
}

pub(super) fn may_have_cut_time<T: Serialize + DeserializeOwned>(value: &T) -> bool {
    let is_found = Cell::new(false);
    walk_with_writers(value, &|finding, _| {
        is_found.update(|is_found| is_found || finding == Finding::MayBeCut);
    });
    is_found.get() || cuts_a_time_of_day(value)
}

/// Gives each `hh:mm:ss` nine more digits. A format such as RFC 3339 reads them and writes them again.
fn cuts_a_time_of_day<T: Serialize + DeserializeOwned>(value: &T) -> bool {
    let json = serde_json::to_string(value).unwrap_or_default();
    let (mut longer, mut rest) = (String::new(), json.as_str());
    while let Some(end) = end_of_seconds(rest) {
        let (time, after) = rest.split_at(end);
        longer.extend([time, NANOSECONDS]);
        rest = after.trim_start_matches(|c: char| c == '.' || c.is_ascii_digit());
    }
    if longer.is_empty() {
        return false;
    }
    longer.push_str(rest);
    let count = |json: &str| json.matches(NANOSECONDS).count();
    let reread = || serde_json::to_string(&serde_json::from_str::<T>(&longer).ok()?).ok();
    // A `Deserialize` by hand can panic at the digits, which must not end the process.
    let reread = cfg!(panic = "unwind").then(|| catch_unwind(AssertUnwindSafe(reread)));
    !matches!(reread, Some(Ok(Some(json))) if count(&json) == count(&longer))
}

/// The end of the first `hh:mm:ss`.
fn end_of_seconds(text: &str) -> Option<usize> {
    let is_time = |bytes: &[u8; 7]| match *bytes {
        [h, b':', m1, m2, b':', s1, s2] => [h, m1, m2, s1, s2].iter().all(u8::is_ascii_digit),
        _ => false,
    };
    Some(text.as_bytes().array_windows().position(is_time)? + "h:mm:ss".len())
}
