use std::any::Any;
use std::marker::PhantomData;

use crate::store::{AggregateKind, Backend, ColumnTypes, Persist, Stores};

/// Lets generated code find out whether a database can store an aggregate.
///
/// It calls `(&TypesOn::<Order, DB>::NEW).fill_in(types)` with both traits in scope. Method lookup
/// prefers [`Storable`], and uses [`NotStorable`] only if the first one is not implemented.
pub struct TypesOn<A, DB>(PhantomData<(A, DB)>);

impl<A, DB> TypesOn<A, DB> {
    /// The only value.
    pub const NEW: Self = Self(PhantomData);
}

/// Implemented if the database can store the aggregate.
pub trait Storable {
    /// Adds the types of the columns if `types` is a [`ColumnTypes`] of this database. Sets it if it is an
    /// optional `AggregateKind`.
    fn fill_in(&self, types: &mut dyn Any);
}

impl<DB: Backend, A: Persist<DB>> Storable for TypesOn<A, DB> {
    fn fill_in(&self, types: &mut dyn Any) {
        if let Some(types) = types.downcast_mut::<ColumnTypes<DB>>() {
            A::column_types(types);
        } else if let Some(kind) = types.downcast_mut::<Option<&'static AggregateKind<DB>>>() {
            // rustc compiles only the functions in the value of a constant. Those of other aggregates would fail the build.
            *kind = const {
                match A::__IS_STORABLE {
                    true => Some(<DB as Stores<A>>::__KIND),
                    false => None,
                }
            };
        }
    }
}

/// Implemented for all aggregates and databases.
pub trait NotStorable {
    /// Does nothing.
    fn fill_in(&self, _types: &mut dyn Any) {}
}

impl<A, DB> NotStorable for &TypesOn<A, DB> {}
