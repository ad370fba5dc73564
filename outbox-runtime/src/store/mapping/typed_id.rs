/// Defines a newtype for the id of an aggregate, so that ids of different aggregates can't be mixed up.
///
/// The inner type is `String`, `i64`, `Uuid` or similar. The newtype implements `Debug`, `Display`,
/// `FromStr`, `From`, `Eq`, `Ord`, `Hash`, serde's traits (as the inner value), and sqlx's `Type`,
/// `Encode` and `Decode` on the databases that support the inner type. With the feature `schemars`,
/// it also implements `JsonSchema` if the inner type does.
///
/// You can add derives, such as `Copy`. A derive from std, serde, sqlx or schemars replaces the built-in
/// implementation of its trait.
///
/// ```
/// outbox_runtime::typed_id! {
///     /// The id of an order.
///     pub struct OrderId(String);
/// }
///
/// let id = OrderId::from("order-7".to_owned());
/// assert_eq!(id.to_string(), "order-7");
/// assert_eq!("order-7".parse::<OrderId>().as_ref(), Ok(&id));
/// ```
#[macro_export]
macro_rules! typed_id {
    ($($(#[$meta:meta])* $visibility:vis struct $name:ident($inner:ty);)+) => {$($crate::__private::__id_without_duplicates! {
        $(#[$meta])*
        #[derive(
            ::core::fmt::Debug,
            ::core::clone::Clone,
            ::core::cmp::PartialEq,
            ::core::cmp::Eq,
            ::core::cmp::PartialOrd,
            ::core::cmp::Ord,
            ::core::hash::Hash,
        )]
        $visibility struct $name($inner);

        impl $name {
            /// The inner value.
            #[allow(dead_code)]
            $visibility fn as_inner(&self) -> &$inner {
                &self.0
            }

            /// Returns the inner value.
            #[allow(dead_code)]
            $visibility fn into_inner(self) -> $inner {
                self.0
            }
        }

        impl ::core::convert::From<$inner> for $name {
            fn from(value: $inner) -> Self {
                Self(value)
            }
        }

        impl ::core::fmt::Display for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                ::core::fmt::Display::fmt(&self.0, f)
            }
        }

        #[doc(hidden)]
        impl $crate::__private::IdParts for $name {
            const HAS_OFFSET: ::core::primitive::bool = $crate::__has_offset!($inner, __id => __id);
        }

        impl ::core::str::FromStr for $name {
            type Err = <$inner as ::core::str::FromStr>::Err;

            fn from_str(text: &str) -> ::core::result::Result<Self, Self::Err> {
                <$inner as ::core::str::FromStr>::from_str(text).map(Self)
            }
        }

        impl $crate::__private::serde::Serialize for $name {
            fn serialize<S: $crate::__private::serde::Serializer>(
                &self,
                serializer: S,
            ) -> ::core::result::Result<S::Ok, S::Error> {
                $crate::__private::serde::Serialize::serialize(&self.0, serializer)
            }
        }

        impl<'de> $crate::__private::serde::Deserialize<'de> for $name {
            fn deserialize<D: $crate::__private::serde::Deserializer<'de>>(
                deserializer: D,
            ) -> ::core::result::Result<Self, D::Error> {
                <$inner as $crate::__private::serde::Deserialize<'de>>::deserialize(deserializer)
                    .map(Self)
            }
        }

        $crate::__id_schema!($name, $inner);

        impl<DB: $crate::__private::sqlx::Database> $crate::__private::sqlx::Type<DB> for $name
        where
            $inner: $crate::__private::sqlx::Type<DB>,
        {
            fn type_info() -> DB::TypeInfo {
                <$inner as $crate::__private::sqlx::Type<DB>>::type_info()
            }

            fn compatible(ty: &DB::TypeInfo) -> bool {
                <$inner as $crate::__private::sqlx::Type<DB>>::compatible(ty)
            }
        }

        impl<'q, DB: $crate::__private::sqlx::Database> $crate::__private::sqlx::Encode<'q, DB>
            for $name
        where
            $inner: $crate::__private::sqlx::Encode<'q, DB>,
        {
            fn encode_by_ref(
                &self,
                buffer: &mut <DB as $crate::__private::sqlx::Database>::ArgumentBuffer,
            ) -> ::core::result::Result<
                $crate::__private::sqlx::encode::IsNull,
                $crate::__private::sqlx::error::BoxDynError,
            > {
                <$inner as $crate::__private::sqlx::Encode<'q, DB>>::encode_by_ref(&self.0, buffer)
            }
        }

        impl<'r, DB: $crate::__private::sqlx::Database> $crate::__private::sqlx::Decode<'r, DB>
            for $name
        where
            $inner: $crate::__private::sqlx::Decode<'r, DB>,
        {
            fn decode(
                value: <DB as $crate::__private::sqlx::Database>::ValueRef<'r>,
            ) -> ::core::result::Result<Self, $crate::__private::sqlx::error::BoxDynError> {
                <$inner as $crate::__private::sqlx::Decode<'r, DB>>::decode(value).map(Self)
            }
        }
    })+};
    ($($other:tt)*) => {
        ::core::compile_error!(
            "invalid id; write `typed_id! { pub struct OrderId(i64); }`, with one private field and a `;`"
        );
    };
}

/// Gives an id the schema of its inner type.
#[cfg(feature = "schemars")]
#[doc(hidden)]
#[macro_export]
macro_rules! __id_schema {
    ($name:ident, $inner:ty) => {
        // With `for`, an inner type without a schema is not an error.
        impl $crate::__private::schemars::JsonSchema for $name
        where
            for<'any> $inner: $crate::__private::schemars::JsonSchema,
        {
            fn inline_schema() -> ::core::primitive::bool {
                true
            }

            fn schema_name() -> $crate::__private::Cow<'static, ::core::primitive::str> {
                ::core::convert::From::from(::core::stringify!($name))
            }

            fn schema_id() -> $crate::__private::Cow<'static, ::core::primitive::str> {
                ::core::convert::From::from(::core::any::type_name::<Self>())
            }

            fn json_schema(
                generator: &mut $crate::__private::schemars::SchemaGenerator,
            ) -> $crate::__private::schemars::Schema {
                generator.subschema_for::<$inner>()
            }
        }
    };
}

#[cfg(not(feature = "schemars"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __id_schema {
    ($name:ident, $inner:ty) => {};
}
