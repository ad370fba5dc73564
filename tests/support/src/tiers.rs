//! The tiers of tests that a macro repeats for several databases or brokers.

/// Fills the module of one database or broker with tests. Each test follows its mark, in parentheses.
///
/// The mark chooses the test's path, which decides where it runs: the module itself, its module `slow`, or for MariaDB
/// without MySQL `slow::mariadb`. `tests/WRITING.md` lists the marks. In each of the modules, `super::` finds the items
/// of the surrounding file.
#[macro_export]
macro_rules! by_tier {
    ($backend:ident: $($mark:tt $test:item)*) => {
        #[allow(unused_imports)]
        use super::*;

        $($crate::if_in_ci! { $backend $mark { $test } {} })*

        $crate::with_all_tests! {
            mod slow {
                #[allow(unused_imports)]
                use super::*;

                $($crate::if_in_ci! { $backend $mark {} {
                    $crate::if_only_mariadb! { $backend $mark {} { $test } }
                } })*

                mod mariadb {
                    $($crate::if_in_ci! { $backend $mark {} {
                        $crate::if_only_mariadb! { $backend $mark { $test } {} }
                    } })*
                }
            }
        }
    };
}

// A `cfg` inside of a macro would test the feature of the calling package.
#[cfg(feature = "all-tests")]
#[doc(hidden)]
#[macro_export]
macro_rules! with_all_tests {
    ($item:item) => {
        $item
    };
}

#[cfg(not(feature = "all-tests"))]
#[doc(hidden)]
#[macro_export]
macro_rules! with_all_tests {
    ($item:item) => {};
}

/// Expands to the first block if a slow test runs on MariaDB without MySQL, and otherwise to the second.
#[doc(hidden)]
#[macro_export]
macro_rules! if_only_mariadb {
    (mysql (#[mysql]) $yes:tt { $($no:item)? }) => { $($no)? };
    (mysql (#[slow(mysql)]) $yes:tt { $($no:item)? }) => { $($no)? };
    (mysql $mark:tt { $($yes:item)? } $no:tt) => { $($yes)? };
    ($backend:ident $mark:tt $yes:tt { $($no:item)? }) => { $($no)? };
}

/// Expands to the first block if CI runs a test with this mark on this backend, and otherwise to the second.
#[doc(hidden)]
#[macro_export]
macro_rules! if_in_ci {
    ($backend:ident (#[ci(all)]) { $($yes:item)? } $no:tt) => { $($yes)? };
    ($backend:ident (#[slow $((mysql))?]) $yes:tt { $($no:item)? }) => { $($no)? };
    ($backend:ident (#[mysql]) $yes:tt $no:tt) => { $crate::if_in_ci! { $backend () $yes $no } };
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
