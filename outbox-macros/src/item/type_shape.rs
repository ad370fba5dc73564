//! What the spelling of a field's type says about it. It only selects a remedy; the compiler decides what is stored.

use syn::{GenericArgument, PathArguments, Type};

/// The names of types, by their problem in the runtime's `__private::problem`.
const KNOWN: [(&str, &str); 7] = [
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
    ("DECIMAL", "Decimal BigDecimal"),
    (
        "TRANSIENT",
        "Instant Mutex RwLock OnceLock LazyLock PhantomData Sender",
    ),
    (
        "COLLECTION",
        "HashMap BTreeMap IndexMap Range RangeInclusive",
    ),
];

const LISTS: [&str; 5] = ["Vec", "VecDeque", "HashSet", "BTreeSet", "IndexSet"];

/// A type, without `Option`, `Box` and `Arc` around it.
pub(super) enum Shape<'a> {
    /// It has this problem if it can't be stored.
    Known(&'static str),
    /// A list with this element.
    List(&'a Type),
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
            (None, _) if name.ends_with("Id") => Self::Known("ID"),
            (None, _) => Self::Other(ty),
        }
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

/// The last name of a path, and its first argument if that is a type.
pub(crate) fn name_and_argument(ty: &Type) -> Option<(String, Option<&Type>)> {
    let Type::Path(path) = ty else {
        return None;
    };
    let last = path.path.segments.last()?;
    let argument = match &last.arguments {
        PathArguments::AngleBracketed(arguments) => match arguments.args.first() {
            Some(GenericArgument::Type(inner)) => Some(inner),
            _ => None,
        },
        _ => None,
    };
    Some((last.ident.to_string(), argument))
}
