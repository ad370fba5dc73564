//! Fields that only one of the two databases stores. On the other one, they get a stand-in.
//!
//! One implementation covers both databases, because code that is generic over the database can't select one of two.

use std::any::Any;

use sqlx::error::BoxDynError;

use super::{
    ColumnField, ColumnValue, Columns, Field, ONLY_POSTGRES, ONLY_SQLITE, STORABLE, UNSTORABLE,
};
use crate::store::{ColumnTypes, Output, Values};

/// The functions of a [`ColumnField`]. Unlike their arguments, they are `'static`, so they can be downcast.
struct Codec<T, DB: Values> {
    write: fn(&T, &mut Output<'_, DB>, &'static str) -> Result<(), BoxDynError>,
    read: fn(&mut Columns<'_, DB>) -> Result<T, sqlx::Error>,
    add_type: fn(&mut ColumnTypes<DB>),
}

impl<T: 'static, DB: Values> Codec<T, DB> {
    /// The functions of `Supported` if that is `DB`, and the stand-in otherwise.
    #[inline]
    fn of<Supported: Values>() -> Self
    where
        T: ColumnField<Supported, Field<STORABLE>>,
    {
        let codec: &mut dyn Any = &mut Some(Codec::<T, Supported> {
            write: T::write,
            read: T::read,
            add_type: T::add_type,
        });
        codec.downcast_mut().and_then(Option::take).unwrap_or(Self {
            write: |_, _, _| Err(UNSTORABLE.into()),
            read: |_| Err(sqlx::Error::Decode(UNSTORABLE.into())),
            add_type: ColumnTypes::unstorable,
        })
    }
}

macro_rules! only_on {
    ($database:ty, $code:ident) => {
        #[allow(missing_docs)]
        impl Field<$code> {
            pub const IN_AGGREGATE: Option<&str> = None;
            pub const IN_ENTITY: Option<&str> = None;
            pub const IN_VALUE_OBJECT: Option<&str> = None;
        }

        #[diagnostic::do_not_recommend]
        impl<DB: Values, T: ColumnValue<$database> + 'static> ColumnField<DB, Field<$code>> for T {
            fn write(
                &self,
                output: &mut Output<'_, DB>,
                field: &'static str,
            ) -> Result<(), BoxDynError> {
                (Codec::<T, DB>::of::<$database>().write)(self, output, field)
            }

            fn read(columns: &mut Columns<'_, DB>) -> Result<Self, sqlx::Error> {
                (Codec::<T, DB>::of::<$database>().read)(columns)
            }

            fn add_type(types: &mut ColumnTypes<DB>) {
                (Codec::<T, DB>::of::<$database>().add_type)(types);
            }
        }
    };
}

only_on!(sqlx::Sqlite, ONLY_SQLITE);
only_on!(sqlx::Postgres, ONLY_POSTGRES);
