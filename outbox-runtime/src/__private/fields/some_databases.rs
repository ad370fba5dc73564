//! Fields that only some of the enabled databases store. On the others, they get a stand-in.
//!
//! One implementation covers all databases, because code that is generic over the database can't select one.

use std::any::Any;

use sqlx::error::BoxDynError;

use super::{ColumnField, ColumnValue, Columns, Field, STORABLE};
use crate::store::{ColumnTypes, Output, Values};

const UNSTORABLE: &str = "a field's type can't be stored in a column";

/// The functions of a [`ColumnField`]. Unlike their arguments, they are `'static`, so they can be downcast.
struct Codec<T, DB: Values> {
    write: fn(&T, &mut Output<'_, DB>, &'static str) -> Result<(), BoxDynError>,
    read: fn(&mut Columns<'_, DB>) -> Result<T, sqlx::Error>,
    add_type: fn(&mut ColumnTypes<DB>),
}

impl<T: 'static, DB: Values> Codec<T, DB> {
    const STAND_IN: Self = Self {
        write: |_, _, _| Err(UNSTORABLE.into()),
        read: |_| Err(sqlx::Error::Decode(UNSTORABLE.into())),
        add_type: ColumnTypes::unstorable,
    };

    /// The functions of `Supported` if that is `DB`, and `self` otherwise.
    #[inline]
    fn or_on<Supported: Values>(self) -> Self
    where
        T: ColumnField<Supported, Field<STORABLE>>,
    {
        let codec: &mut dyn Any = &mut Some(Codec::<T, Supported> {
            write: T::write,
            read: T::read,
            add_type: T::add_type,
        });
        codec.downcast_mut().and_then(Option::take).unwrap_or(self)
    }
}

macro_rules! only_on {
    ($code:ident: $($database:ty),+) => {
        #[diagnostic::do_not_recommend]
        impl<DB: Values, T: 'static> ColumnField<DB, Field<{ super::$code }>> for T
        where
            $(T: ColumnValue<$database>,)+
        {
            fn write(
                &self,
                output: &mut Output<'_, DB>,
                field: &'static str,
            ) -> Result<(), BoxDynError> {
                (Codec::<T, DB>::STAND_IN$(.or_on::<$database>())+.write)(self, output, field)
            }

            fn read(columns: &mut Columns<'_, DB>) -> Result<Self, sqlx::Error> {
                (Codec::<T, DB>::STAND_IN$(.or_on::<$database>())+.read)(columns)
            }

            fn add_type(types: &mut ColumnTypes<DB>) {
                (Codec::<T, DB>::STAND_IN$(.or_on::<$database>())+.add_type)(types);
            }
        }
    };
}

#[cfg(feature = "sqlx-sqlite")]
only_on!(ONLY_SQLITE: sqlx::Sqlite);
#[cfg(feature = "sqlx-postgres")]
only_on!(ONLY_POSTGRES: sqlx::Postgres);
#[cfg(feature = "sqlx-mysql")]
only_on!(ONLY_MYSQL: sqlx::MySql);
#[cfg(all(feature = "sqlx-sqlite", feature = "sqlx-mysql"))]
only_on!(NOT_ON_POSTGRES: sqlx::Sqlite, sqlx::MySql);
#[cfg(all(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
only_on!(NOT_ON_SQLITE: sqlx::Postgres, sqlx::MySql);
