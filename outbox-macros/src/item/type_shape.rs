//! What the spelling of a field's type says about it. It only selects a remedy; the compiler decides what is stored.

use proc_macro2::TokenTree;
use quote::ToTokens;
use syn::{GenericArgument, PathArguments, Type};

/// The names of types, by their problem in the runtime's `__private::problem`.
const KNOWN: [(&str, &str); 8] = [
    (
        "INTEGER",
        "u8 u16 u32 u64 u128 usize i128 isize NonZeroU32 NonZeroU64 NonZeroUsize",
    ),
    ("TEXT", "char PathBuf Url IpAddr SocketAddr"),
    (
        "TIME",
        "SystemTime Duration DateTime NaiveDate NaiveDateTime NaiveTime TimeDelta",
    ),
    ("ROOT", "AggregateRoot"),
    ("AGGREGATE", "Weak"),
    ("DECIMAL", "Decimal BigDecimal"),
    (
        "TRANSIENT",
        "Instant Mutex RwLock OnceLock LazyLock PhantomData Sender Pool PgPool SqlitePool MySqlPool",
    ),
    ("COLLECTION", "Range RangeInclusive"),
];

const LISTS: [&str; 5] = ["Vec", "VecDeque", "HashSet", "BTreeSet", "IndexSet"];

const MAPS: [&str; 3] = ["HashMap", "BTreeMap", "IndexMap"];

/// A type, without `Option`, `Box` and `Arc` around it.
pub(super) enum Shape<'a> {
    /// It has this problem if it can't be stored.
    Known(&'static str),
    /// A list with this element.
    List(&'a Type),
    /// A map with this value.
    Map(&'a Type),
    Other(&'a Type),
}

impl<'a> Shape<'a> {
    pub(super) fn of(ty: &'a Type) -> Self {
        match ty {
            Type::Group(group) => return Self::of(&group.elem),
            Type::Reference(_) => return Self::Known("REFERENCE"),
            Type::Tuple(_) => return Self::Known("COLLECTION"),
            Type::TraitObject(_) => return Self::Known("TRANSIENT"),
            Type::Array(array) => return Self::List(&array.elem),
            Type::Slice(slice) => return Self::List(&slice.elem),
            _ => {}
        }
        let Some((name, argument)) = name_and_argument(ty) else {
            return Self::Other(ty);
        };
        let mut known = KNOWN.iter();
        match (
            known.find(|(_, names)| names.split(' ').any(|known| known == name)),
            argument,
        ) {
            (Some((problem, _)), _) => Self::Known(problem),
            (None, Some(inner)) if ["Option", "Box", "Arc"].contains(&&*name) => Self::of(inner),
            (None, Some(element)) if LISTS.contains(&&*name) => Self::List(element),
            (None, _) if MAPS.contains(&&*name) => {
                element_of(ty).map_or(Self::Known("COLLECTION"), Self::Map)
            }
            (None, _) if name.ends_with("Id") => Self::Known("ID"),
            (None, _) => Self::Other(ty),
        }
    }
}

/// The problem of a list whose elements are neither aggregates nor children. An own enum or trait of events has none of
/// the runtime's traits, so only its name shows it.
pub(super) fn list_problem(element: &Type) -> &'static str {
    let is_event = |token: TokenTree| token.to_string().trim_end_matches('s').ends_with("Event");
    match element.to_token_stream().into_iter().any(is_event) {
        true => "EVENTS",
        false => "LIST",
    }
}

/// Whether each database stores the type, so that it needs no probe.
pub(super) fn is_basic(ty: &Type) -> bool {
    const BASIC: [&str; 7] = ["String", "bool", "i16", "i32", "i64", "f32", "f64"];
    match name_and_argument(ty) {
        Some((name, Some(element))) if name == "Vec" => {
            name_and_argument(element).is_some_and(|(name, _)| name == "u8")
        }
        Some((name, Some(inner))) => name == "Option" && is_basic(inner),
        Some((name, None)) => BASIC.contains(&&*name),
        None => false,
    }
}

/// Whether it is an `Option` without an alias.
pub(crate) fn is_spelled_option(ty: &Type) -> bool {
    matches!(name_and_argument(ty), Some((name, Some(_))) if name == "Option")
}

/// Whether it is a list, a set or a map.
pub(super) fn is_collection(ty: &Type) -> bool {
    name_and_argument(ty).is_some_and(|(name, _)| LISTS.contains(&&*name) || MAPS.contains(&&*name))
}

/// The element of a list, a set or an `Option`, or the value of a map.
pub(super) fn element_of(ty: &Type) -> Option<&Type> {
    match name_and_argument(ty)? {
        (name, _) if MAPS.contains(&&*name) => argument(ty, 1),
        (name, first) => first.filter(|_| name == "Option" || LISTS.contains(&&*name)),
    }
}

/// The last name of a path, and its first argument if that is a type.
pub(crate) fn name_and_argument(ty: &Type) -> Option<(String, Option<&Type>)> {
    let Type::Path(path) = ty else {
        return None;
    };
    let last = path.path.segments.last()?;
    Some((last.ident.to_string(), argument(ty, 0)))
}

fn argument(ty: &Type, index: usize) -> Option<&Type> {
    let Type::Path(path) = ty else {
        return None;
    };
    match &path.path.segments.last()?.arguments {
        PathArguments::AngleBracketed(arguments) => match arguments.args.get(index)? {
            GenericArgument::Type(inner) => Some(inner),
            _ => None,
        },
        _ => None,
    }
}
