//! A serializer that hashes a value, and reports the parts that JSON may lose.
//!
//! The hash ignores the order of items, because two equal `HashMap`s or `HashSet`s can have different orders.

use std::any::type_name;

use serde::ser::{self, Serialize, Serializer};
use serde_json::{Error, Value};

use super::cut_times::Writer;
use super::path::{Path, Step};
use crate::domain::skipped::SKIPPED;

/// serde_json can't deserialize deeper values.
const READABLE_DEPTH: usize = 127;
/// Deeper parts are skipped to protect the stack. By default, a commit refuses such an event.
const MAX_DEPTH: usize = 1_000;

/// A remarkable part of a value.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Finding {
    NotFinite,
    TooDeep,
    /// A 128-bit integer, or a map whose keys are not strings. serde can't read them from its buffer.
    NotBufferable,
    /// A number or a text that can be a time without its last digits.
    MayBeCut,
    /// A field or an entry, with the hash of its name and value. Inner fields come first.
    Field(u64),
}

/// What a hash includes.
#[derive(Clone, Copy)]
pub(super) enum Detail {
    All,
    /// The characters of a text in any order, because the text can be a joined set.
    Characters,
    /// No numbers and no texts.
    Structure,
}

type Observer<'a> = &'a dyn Fn(Finding, &Path<'_>);

/// A serializable value as a trait object.
pub(super) trait Walk {
    /// Returns the hash of the value; `None` if its `Serialize` fails.
    fn walk(&self, observe: Observer<'_>) -> Option<u64>;

    /// Returns a hash that ignores some differences.
    fn hash_of(&self, detail: Detail) -> Option<u64>;
}

impl<T: Serialize> Walk for T {
    fn walk(&self, observe: Observer<'_>) -> Option<u64> {
        self.serialize(Walker::new(observe)).ok()
    }

    fn hash_of(&self, detail: Detail) -> Option<u64> {
        let mut walker = Walker::new(&|_, _| {});
        walker.detail = detail;
        self.serialize(walker).ok()
    }
}

/// As [`Walk::walk`], but it also reports [`Finding::MayBeCut`].
pub(super) fn walk_with_writers(value: &impl Serialize, observe: Observer<'_>) -> Option<u64> {
    let mut walker = Walker::new(observe);
    walker.writer = Writer::of(value);
    value.serialize(walker).ok()
}

#[derive(Clone, Copy)]
struct Walker<'a> {
    observe: Observer<'a>,
    path: Path<'a>,
    /// The number of JSON arrays and objects around the value.
    depth: usize,
    is_key: bool,
    detail: Detail,
    writer: Writer,
}

impl<'a> Walker<'a> {
    fn new(observe: Observer<'a>) -> Self {
        Self {
            observe,
            path: Path::ROOT,
            depth: 0,
            is_key: false,
            detail: Detail::All,
            writer: Writer::Ignored,
        }
    }

    fn scalar(&self, kind: &str, bits: u64) -> u64 {
        match self.detail {
            Detail::Structure => 0,
            Detail::All | Detail::Characters => mix(hash(kind), bits),
        }
    }

    fn report_if(&self, is_found: bool, finding: Finding) {
        if is_found {
            (self.observe)(finding, &self.path);
        }
    }

    fn number(self, kind: &str, size: usize, bits: u64) -> u64 {
        self.report_if(size > 1 && self.writer.may_cut(size), Finding::MayBeCut);
        self.report_if(self.is_key, Finding::NotBufferable);
        self.scalar(kind, bits)
    }

    fn wide(self, kind: &str, bits: u128) -> u64 {
        self.report_if(true, Finding::NotBufferable);
        self.report_if(self.writer.may_cut(size_of::<u64>()), Finding::MayBeCut);
        self.scalar(kind, mix((bits >> 64) as u64, bits as u64))
    }

    /// Enters an array or an object.
    fn deeper(mut self) -> Self {
        self.report_if(self.depth == READABLE_DEPTH, Finding::TooDeep);
        self.depth += 1;
        self
    }

    fn visit<T: Serialize + ?Sized>(mut self, value: &T) -> Result<u64, Error> {
        self.writer = self.writer.enter(value);
        match self.depth > MAX_DEPTH {
            true => Ok(0),
            false => value.serialize(self),
        }
    }

    fn items(self, name: u64) -> Result<Items<'a>, Error> {
        Ok(Items {
            walker: self.deeper(),
            sum: name,
            count: 0,
            key: 0,
            may_be_struct: false,
        })
    }
}

fn mix(a: u64, b: u64) -> u64 {
    let mixed = (a.rotate_left(23) ^ b)
        .wrapping_add(1)
        .wrapping_mul(0x9e37_79b9_7f4a_7c15);
    mixed ^ (mixed >> 29)
}

fn hash(bytes: &(impl AsRef<[u8]> + ?Sized)) -> u64 {
    let bytes = bytes.as_ref();
    let (words, rest) = bytes.as_chunks();
    let last = rest
        .iter()
        .fold(0, |word, &byte| word << 8 | u64::from(byte));
    let first = mix(bytes.len() as u64, last);
    words
        .iter()
        .fold(first, |hash, &word| mix(hash, u64::from_le_bytes(word)))
}

macro_rules! integers {
    ($($method:ident $type:ident)*) => {
        $(fn $method(self, value: $type) -> Result<u64, Error> {
            Ok(self.number(stringify!($type), size_of::<$type>(), value as u64))
        })*
    };
}

impl<'a> Serializer for Walker<'a> {
    type Ok = u64;
    type Error = Error;
    type SerializeSeq = Items<'a>;
    type SerializeTuple = Items<'a>;
    type SerializeTupleStruct = Items<'a>;
    type SerializeTupleVariant = Items<'a>;
    type SerializeMap = Items<'a>;
    type SerializeStruct = Items<'a>;
    type SerializeStructVariant = Items<'a>;

    integers! {
        serialize_bool bool serialize_i8 i8 serialize_i16 i16 serialize_i32 i32 serialize_i64 i64
        serialize_u8 u8 serialize_u16 u16 serialize_u32 u32 serialize_u64 u64
    }

    fn serialize_i128(self, value: i128) -> Result<u64, Error> {
        Ok(self.wide("i128", value.cast_unsigned()))
    }

    fn serialize_u128(self, value: u128) -> Result<u64, Error> {
        Ok(self.wide("u128", value))
    }

    fn serialize_f32(self, value: f32) -> Result<u64, Error> {
        self.serialize_f64(value.into())
    }

    fn serialize_f64(self, value: f64) -> Result<u64, Error> {
        self.report_if(!value.is_finite(), Finding::NotFinite);
        Ok(self.number("float", size_of::<f64>(), value.to_bits()))
    }

    fn serialize_char(self, value: char) -> Result<u64, Error> {
        self.serialize_str(value.encode_utf8(&mut [0; 4]))
    }

    fn serialize_str(self, value: &str) -> Result<u64, Error> {
        self.report_if(self.writer.may_cut_text(value), Finding::MayBeCut);
        let add = |sum: u64, byte: u8| sum.wrapping_add(mix(0, byte.into()));
        let bits = match self.detail {
            Detail::Characters => value.bytes().fold(0, add),
            Detail::All | Detail::Structure => hash(value),
        };
        Ok(self.scalar("str", bits))
    }

    fn serialize_bytes(self, value: &[u8]) -> Result<u64, Error> {
        Ok(self.scalar("bytes", hash(value)))
    }

    fn serialize_none(self) -> Result<u64, Error> {
        Ok(hash("None"))
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<u64, Error> {
        self.serialize_newtype_struct("Some", value)
    }

    fn serialize_unit(self) -> Result<u64, Error> {
        Ok(hash("()"))
    }

    fn serialize_unit_struct(self, name: &'static str) -> Result<u64, Error> {
        Ok(hash(name))
    }

    fn serialize_unit_variant(
        self,
        name: &'static str,
        index: u32,
        _: &'static str,
    ) -> Result<u64, Error> {
        Ok(mix(hash(name), index.into()))
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        value: &T,
    ) -> Result<u64, Error> {
        match name {
            SKIPPED => Ok(hash(name)),
            _ => Ok(mix(hash(name), self.visit(value)?)),
        }
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        value: &T,
    ) -> Result<u64, Error> {
        Ok(mix(hash(variant), self.deeper().visit(value)?))
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Items<'a>, Error> {
        self.items(hash("[]"))
    }

    fn serialize_tuple(self, _: usize) -> Result<Items<'a>, Error> {
        self.items(hash("(,)"))
    }

    fn serialize_tuple_struct(self, name: &'static str, _: usize) -> Result<Items<'a>, Error> {
        self.items(hash(name))
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Items<'a>, Error> {
        self.deeper().items(hash(variant))
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Items<'a>, Error> {
        Ok(Items {
            may_be_struct: length.is_none(),
            ..self.items(hash("{}"))?
        })
    }

    fn serialize_struct(mut self, name: &'static str, _: usize) -> Result<Items<'a>, Error> {
        self.writer = self.writer.of_struct(name);
        self.items(hash(name))
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Items<'a>, Error> {
        self.deeper().items(hash(variant))
    }
}

/// The items of an array, or the fields of an object.
struct Items<'a> {
    walker: Walker<'a>,
    sum: u64,
    count: usize,
    /// The hash of the key whose value comes next.
    key: u64,
    /// Whether this map can be a struct with `flatten`, which serde serializes as a map without a length.
    may_be_struct: bool,
}

impl Items<'_> {
    /// Adds an item, or a field with the hash of its name.
    fn add<T: Serialize + ?Sized>(
        &mut self,
        step: Step<'_>,
        name: Option<u64>,
        value: &T,
    ) -> Result<(), Error> {
        let walker = Walker {
            path: self.walker.path.join(step),
            ..self.walker
        };
        let hash = mix(name.unwrap_or_default(), walker.visit(value)?);
        walker.report_if(name.is_some(), Finding::Field(hash));
        self.sum = self.sum.wrapping_add(hash);
        self.count += 1;
        Ok(())
    }
}

macro_rules! arrays {
    ($($trait:ident $method:ident)*) => {
        $(impl ser::$trait for Items<'_> {
            type Ok = u64;
            type Error = Error;

            fn $method<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
                self.add(Step::Index(self.count), None, value)
            }

            fn end(self) -> Result<u64, Error> {
                Ok(self.sum)
            }
        })*
    };
}

arrays! {
    SerializeSeq serialize_element SerializeTuple serialize_element
    SerializeTupleStruct serialize_field SerializeTupleVariant serialize_field
}

macro_rules! structs {
    ($($trait:ident)*) => {
        $(impl ser::$trait for Items<'_> {
            type Ok = u64;
            type Error = Error;

            fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Result<(), Error> {
                self.add(Step::Field(name), Some(hash(name)), value)
            }

            fn end(self) -> Result<u64, Error> {
                Ok(self.sum)
            }
        })*
    };
}

structs!(SerializeStruct SerializeStructVariant);

impl ser::SerializeMap for Items<'_> {
    type Ok = u64;
    type Error = Error;

    fn serialize_key<K: Serialize + ?Sized>(&mut self, key: &K) -> Result<(), Error> {
        let is_key = true;
        let walker = Walker {
            is_key,
            ..self.walker
        };
        self.key = walker.visit(key)?;
        Ok(())
    }

    fn serialize_value<V: Serialize + ?Sized>(&mut self, value: &V) -> Result<(), Error> {
        self.add(Step::Entry, Some(self.key), value)
    }

    fn serialize_entry<K, V>(&mut self, key: &K, value: &V) -> Result<(), Error>
    where
        K: Serialize + ?Sized,
        V: Serialize + ?Sized,
    {
        self.serialize_key(key)?;
        let may_be_struct = self.may_be_struct;
        // serde's derive passes the name of a field as `str`. The keys of a map are a `String` or a reference.
        let name = move || match may_be_struct && type_name::<K>() == "str" {
            true => field_name(serde_json::to_value(key).ok()?),
            false => None,
        };
        self.add(Step::Flattened(&name), Some(self.key), value)
    }

    fn end(self) -> Result<u64, Error> {
        Ok(self.sum)
    }
}

fn field_name(key: Value) -> Option<String> {
    let name = key.as_str()?;
    let is_name = name.starts_with(char::is_alphabetic)
        && name
            .chars()
            .all(|c| c.is_alphanumeric() || "_-".contains(c));
    is_name.then(|| name.to_owned())
}
