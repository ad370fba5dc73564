//! The tiers of tests that a macro repeats for several databases or brokers.

/// Fills the module of one database or broker with tests. Those that CI leaves out go into its module `slow`.
///
/// Each test follows its mark, in parentheses. In both modules, `super::` finds the items of the surrounding file.
///
/// | mark | CI runs the test on |
/// |---|---|
/// | none | PostgreSQL, or each broker |
/// | `#[ci(all)]` | each database |
/// | `#[ci(sqlite, postgres)]`, `#[ci(nats)]` | these databases or brokers |
/// | `#[slow]` | none |
#[macro_export]
macro_rules! by_tier {
    ($backend:ident: $($mark:tt $test:item)*) => {
        #[allow(unused_imports)]
        use super::*;

        $($crate::if_in_ci! { $backend $mark { $test } {} })*

        mod slow {
            $($crate::if_in_ci! { $backend $mark {} { $test } })*
        }
    };
}

/// Expands to the first block if CI runs a test with this mark on this backend, and otherwise to the second.
#[doc(hidden)]
#[macro_export]
macro_rules! if_in_ci {
    ($backend:ident (#[ci(all)]) { $($yes:item)? } $no:tt) => { $($yes)? };
    ($backend:ident (#[slow]) $yes:tt { $($no:item)? }) => { $($no)? };
    ($backend:ident (#[ci($($listed:ident),+)]) $yes:tt $no:tt) => {
        $($crate::if_in_ci! { @known $listed })+
        $crate::if_in_ci! { @find $backend [$($listed)+] $yes $no }
    };
    (sqlite () $yes:tt { $($no:item)? }) => { $($no)? };
    (mysql () $yes:tt { $($no:item)? }) => { $($no)? };
    ($backend:ident () { $($yes:item)? } $no:tt) => { $($yes)? };

    // A macro can compare names only with its patterns.
    (@find sqlite [sqlite $($rest:ident)*] { $($yes:item)? } $no:tt) => { $($yes)? };
    (@find postgres [postgres $($rest:ident)*] { $($yes:item)? } $no:tt) => { $($yes)? };
    (@find mysql [mysql $($rest:ident)*] { $($yes:item)? } $no:tt) => { $($yes)? };
    (@find kafka [kafka $($rest:ident)*] { $($yes:item)? } $no:tt) => { $($yes)? };
    (@find nats [nats $($rest:ident)*] { $($yes:item)? } $no:tt) => { $($yes)? };
    (@find rabbitmq [rabbitmq $($rest:ident)*] { $($yes:item)? } $no:tt) => { $($yes)? };
    (@find redis [redis $($rest:ident)*] { $($yes:item)? } $no:tt) => { $($yes)? };
    (@find $backend:ident [$other:ident $($rest:ident)*] $yes:tt $no:tt) => {
        $crate::if_in_ci! { @find $backend [$($rest)*] $yes $no }
    };
    (@find $backend:ident [] $yes:tt { $($no:item)? }) => { $($no)? };

    // A misspelt name would silently take the test out of CI.
    (@known $name:ident) => {
        $crate::if_in_ci! { @find $name [$name] {} {
            compile_error!(concat!("unknown database or broker `", stringify!($name), "` in `#[ci]`"));
        } }
    };
}
