//! Finds out what a type's `Deserialize` expects, for `shape.rs` and the service description of `outbox-contracts`.
//!
//! The deserializer reads JSON, and stops at the first `null` with what the type expects there. So one field can be
//! traced without valid values for the others, which `serde-reflection` needs.

use std::any::type_name;
use std::fmt;

use serde::de::{self, DeserializeOwned, DeserializeSeed, Deserializer, Visitor};
use serde_json::Value;

/// Deserializes one type. It is [`trace`] without the type.
pub type Trace = fn(&Value) -> Result<(), Stop>;

/// A prefix of field names that the deserializer removes. It lets an object have a field twice, after all others.
pub const LAST: char = char::MAX;
/// The prefix of a field name that stands for the number after it.
pub(super) const INDEX: char = '\u{10fffe}';
/// The text that stands for a `null` at which the deserializer does not stop.
pub(super) const NULL: &str = "\u{10fffe}";

/// Deserializes `T` up to the first `null`.
pub fn trace<T: DeserializeOwned>(input: &Value) -> Result<(), Stop> {
    T::deserialize(Tracer(input)).map(drop)
}

/// Why and where tracing has stopped.
#[derive(Debug, thiserror::Error)]
#[error("tracing has stopped")]
pub struct Stop {
    /// What the type expects.
    pub expected: Expected,
    /// The number of objects and lists around that value.
    pub depth: usize,
    /// Whether the value is in an `Option`.
    pub is_nullable: bool,
}

/// What a type expects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expected {
    /// A number or a boolean of this type.
    Scalar(&'static str),
    /// A string.
    Text,
    /// No data.
    Unit,
    /// A list of any length.
    List,
    /// A list of this length.
    Tuple(usize),
    /// A struct, with a unique name and its fields.
    Struct(&'static str, &'static [&'static str]),
    /// An enum, with a unique name and its variants. The name is empty if the input has an unknown variant.
    Enum(&'static str, &'static [&'static str]),
    /// This field, which the input lacks.
    Field(&'static str),
    /// This field only once. The type has accepted its first value.
    Duplicate(&'static str),
    /// The type does not say, or has rejected the input.
    Other,
}

impl Stop {
    fn new(expected: Expected) -> Self {
        Self {
            expected,
            depth: 0,
            is_nullable: false,
        }
    }

    fn nested(self) -> Self {
        Self {
            depth: self.depth + 1,
            ..self
        }
    }
}

impl de::Error for Stop {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self::new(Expected::Other)
    }

    fn unknown_variant(_: &str, names: &'static [&'static str]) -> Self {
        Self::new(Expected::Enum("", names))
    }

    fn duplicate_field(field: &'static str) -> Self {
        Self::new(Expected::Duplicate(field))
    }

    fn missing_field(field: &'static str) -> Self {
        Self::new(Expected::Field(field))
    }
}

#[derive(Clone, Copy)]
struct Tracer<'a>(&'a Value);

impl Tracer<'_> {
    fn visit<'de, V: Visitor<'de>>(self, expected: Expected, visitor: V) -> Result<V::Value, Stop> {
        match self.0 {
            Value::Null => Err(Stop::new(expected)),
            Value::Bool(value) => visitor.visit_bool(*value),
            Value::Number(number) => match number.as_u64() {
                Some(integer) => visitor.visit_u64(integer),
                None => visitor.visit_f64(number.as_f64().unwrap_or_default()),
            },
            Value::String(text) if text == NULL => visitor.visit_unit(),
            Value::String(text) => visitor.visit_str(text),
            Value::Array(items) => visitor.visit_seq(Items(items.iter())),
            Value::Object(fields) => visitor.visit_map(Fields(fields.iter(), &Value::Null)),
        }
    }
}

macro_rules! expect {
    ($($method:ident($($argument:tt: $type:ty),*) => $expected:expr,)*) => {$(
        fn $method<V: Visitor<'de>>(self, $($argument: $type,)* visitor: V) -> Result<V::Value, Stop> {
            self.visit($expected, visitor)
        }
    )*};
}

impl<'de> Deserializer<'de> for Tracer<'_> {
    type Error = Stop;

    expect! {
        deserialize_any() => Expected::Other,
        deserialize_bool() => Expected::Scalar("bool"),
        deserialize_i8() => Expected::Scalar("i8"),
        deserialize_i16() => Expected::Scalar("i16"),
        deserialize_i32() => Expected::Scalar("i32"),
        deserialize_i64() => Expected::Scalar("i64"),
        deserialize_i128() => Expected::Scalar("i128"),
        deserialize_u8() => Expected::Scalar("u8"),
        deserialize_u16() => Expected::Scalar("u16"),
        deserialize_u32() => Expected::Scalar("u32"),
        deserialize_u64() => Expected::Scalar("u64"),
        deserialize_u128() => Expected::Scalar("u128"),
        deserialize_f32() => Expected::Scalar("f32"),
        deserialize_f64() => Expected::Scalar("f64"),
        deserialize_char() => Expected::Text,
        deserialize_str() => Expected::Text,
        deserialize_string() => Expected::Text,
        deserialize_seq() => Expected::List,
        deserialize_unit() => Expected::Unit,
        deserialize_unit_struct(_: &'static str) => Expected::Unit,
        deserialize_tuple(length: usize) => Expected::Tuple(length),
        deserialize_tuple_struct(_: &'static str, length: usize) => Expected::Tuple(length),
    }

    serde::forward_to_deserialize_any!(bytes byte_buf map ignored_any);

    // This method and the next one avoid `visit`, which would compile all methods of each struct's visitors.
    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        match self.0.as_u64() {
            Some(index) => visitor.visit_u64(index),
            None => visitor.visit_str(self.0.as_str().unwrap_or_default()),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        names: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Stop> {
        match self.0 {
            Value::Object(fields) => visitor.visit_map(Fields(fields.iter(), &Value::Null)),
            _ => Err(Stop::new(Expected::Struct(type_name::<V>(), names))),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        let mut result = visitor.visit_some(self);
        if let Err(stop) = &mut result {
            stop.is_nullable |= self.0.is_null();
        }
        result
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Stop> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        names: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Stop> {
        let tagged = self.0.as_object().and_then(|fields| fields.iter().next());
        match (self.0, tagged) {
            (Value::String(name), _) => visitor.visit_enum(Variant(name, None)),
            (_, Some((name, data))) => visitor.visit_enum(Variant(name, Some(Tracer(data)))),
            _ => Err(Stop::new(Expected::Enum(type_name::<V>(), names))),
        }
    }
}

struct Items<'a>(std::slice::Iter<'a, Value>);

impl<'de> de::SeqAccess<'de> for Items<'_> {
    type Error = Stop;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Stop> {
        let item = self.0.next().map(|item| seed.deserialize(Tracer(item)));
        item.transpose().map_err(Stop::nested)
    }
}

/// The remaining fields, and the value of the current one.
struct Fields<'a>(serde_json::map::Iter<'a>, &'a Value);

impl<'de> de::MapAccess<'de> for Fields<'_> {
    type Error = Stop;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Stop> {
        let Some((name, value)) = self.0.next() else {
            return Ok(None);
        };
        self.1 = value;
        let name = name.trim_start_matches(LAST);
        let index = name
            .strip_prefix(INDEX)
            .and_then(|text| text.parse::<u64>().ok());
        let key = index.map_or_else(|| name.into(), Value::from);
        Ok(Some(seed.deserialize(Tracer(&key))?))
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Stop> {
        seed.deserialize(Tracer(self.1)).map_err(Stop::nested)
    }
}

/// The name of a variant, and its data.
struct Variant<'a>(&'a str, Option<Tracer<'a>>);

impl<'a> Variant<'a> {
    fn data(self) -> Result<Tracer<'a>, Stop> {
        self.1.ok_or(Stop::new(Expected::Other))
    }
}

impl<'de> de::EnumAccess<'de> for Variant<'_> {
    type Error = Stop;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Stop> {
        Ok((seed.deserialize(Tracer(&self.0.into()))?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Variant<'_> {
    type Error = Stop;

    fn unit_variant(self) -> Result<(), Stop> {
        self.1
            .map_or(Ok(()), |_| Err(Stop::new(Expected::Unit).nested()))
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Stop> {
        seed.deserialize(self.data()?).map_err(Stop::nested)
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, Stop> {
        self.data()?
            .deserialize_tuple(length, visitor)
            .map_err(Stop::nested)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        names: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Stop> {
        self.data()?
            .deserialize_struct("", names, visitor)
            .map_err(Stop::nested)
    }
}
