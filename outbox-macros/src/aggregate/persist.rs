//! The code that stores and loads an aggregate.

use proc_macro2::TokenStream;
use quote::quote;

use crate::item::{ChildrenCode, FieldChecks, Role, add_names, bounds, default_fields};
use crate::runtime_path::RuntimePath;

use super::model::{Aggregate, Mapping};
use super::unique::UniqueKey;

/// The implementation of `Persist` for every database that can store the columns, and the items that it needs.
pub(super) fn persist(aggregate: &Aggregate, runtime: &RuntimePath) -> TokenStream {
    let ident = &aggregate.ident;
    let (items, bounds, body) = match &aggregate.mapping {
        None => (
            TokenStream::new(),
            quote!(#ident: #runtime::CustomPersistence<__DB>),
            custom(runtime),
        ),
        Some(mapping) => {
            let of_keys: Vec<_> = mapping
                .keys
                .iter()
                .flat_map(|key| key.columns(runtime))
                .collect();
            let columns = [&aggregate.id]
                .into_iter()
                .chain(&mapping.others)
                .chain(&of_keys);
            let mut bounds = bounds(columns, runtime);
            let children = ChildrenCode::new(ident, &mapping.children, runtime);
            let columns = [&aggregate.id].into_iter().chain(&mapping.others);
            let checks = FieldChecks::new(ident, "aggregate", columns, runtime);
            let body = mapped(aggregate, mapping, &children, &checks, runtime);
            let mut items = items(aggregate, mapping, runtime);
            items.extend([children.aliases, checks.items]);
            bounds.extend(children.bounds);
            (items, bounds, body)
        }
    };
    quote! {
        #items

        #[doc(hidden)]
        #[automatically_derived]
        impl<__DB: #runtime::Backend> #runtime::Persist<__DB> for #ident
        where
            #bounds
        {
            #body
        }
    }
}

fn custom(runtime: &RuntimePath) -> TokenStream {
    quote! {
        fn load<'a>(
            connection: &'a mut <__DB as #runtime::sqlx::Database>::Connection,
            ids: &'a [Self::Id],
            lock: #runtime::RowLock,
        ) -> #runtime::BoxFuture<
            'a,
            ::core::result::Result<#runtime::Vec<Self>, #runtime::sqlx::Error>,
        > {
            #runtime::load_custom::<__DB, Self>(connection, ids, lock)
        }

        fn table() -> ::core::option::Option<&'static #runtime::TableMapping> {
            ::core::option::Option::None
        }

        fn write_now<'a>(
            &'a self,
            change: #runtime::Change,
            expected_version: ::core::primitive::i64,
            connection: &'a mut <__DB as #runtime::sqlx::Database>::Connection,
        ) -> #runtime::BoxFuture<
            'a,
            ::core::result::Result<::core::primitive::bool, #runtime::sqlx::Error>,
        > {
            #runtime::write_custom::<__DB, Self>(self, change, expected_version, connection)
        }
    }
}

/// `refuse` is in `table`, which each load and each save calls.
fn mapped(
    aggregate: &Aggregate,
    mapping: &Mapping,
    children: &ChildrenCode,
    checks: &FieldChecks,
    runtime: &RuntimePath,
) -> TokenStream {
    let (id, root) = (&aggregate.id, &aggregate.root);
    let columns = || [id].into_iter().chain(&mapping.others);
    let write_id = id.write_id_function(runtime);
    let written = mapping
        .others
        .iter()
        .filter(|column| column.role == Role::Written);
    let writes = written.map(|column| column.write(runtime));
    let reads = columns().map(|column| column.read_from_row(runtime));
    let types = columns().map(|column| column.column_type(runtime));
    let ChildrenCode {
        types: child_types,
        reads: child_reads,
        are_storable,
        function: add_children,
        ..
    } = children;
    let (refuse, is_storable) = (&checks.refuse, &checks.is_storable);
    let read_id = id.read_value(runtime);
    let defaults = default_fields(&mapping.skipped);
    let write_key = write_key(mapping, runtime);
    quote! {
        const __LOADS_MAPPED: ::core::primitive::bool = true;
        const __IS_STORABLE: ::core::primitive::bool = #is_storable #are_storable;

        fn load<'a>(
            connection: &'a mut <__DB as #runtime::sqlx::Database>::Connection,
            ids: &'a [Self::Id],
            lock: #runtime::RowLock,
        ) -> #runtime::BoxFuture<
            'a,
            ::core::result::Result<#runtime::Vec<Self>, #runtime::sqlx::Error>,
        > {
            #runtime::load_mapped::<__DB, Self>(connection, ids, lock)
        }

        fn read(
            rows: &#runtime::AggregateRows<'_, __DB>,
        ) -> ::core::result::Result<Self, #runtime::sqlx::Error> {
            let columns = &mut #runtime::Columns::<__DB>::starting_at(rows.root(), 0);
            ::core::result::Result::Ok(Self {
                #(#reads,)*
                #root: #runtime::AggregateRoot::at_version(columns.version()?),
                #child_reads
                #defaults
            })
        }

        fn table() -> ::core::option::Option<&'static #runtime::TableMapping> {
            #refuse
            ::core::option::Option::Some(Self::__outbox_table())
        }

        fn column_types(types: &mut #runtime::ColumnTypes<__DB>) {
            #(#types)*
            #runtime::ColumnTypes::version(types);
            #child_types
        }

        #write_id

        fn bind_others(
            &self,
            arguments: &mut <__DB as #runtime::sqlx::Database>::Arguments,
        ) -> ::core::result::Result<(), #runtime::BoxDynError> {
            <Self as #runtime::Persist<__DB>>::__write_fields(self, &mut #runtime::Output::Arguments(arguments))
        }

        fn __read_id(
            __row: &<__DB as #runtime::sqlx::Database>::Row,
            __first: ::core::primitive::usize,
        ) -> ::core::result::Result<Self::Id, #runtime::sqlx::Error> {
            let columns = &mut #runtime::Columns::<__DB>::starting_at(__row, __first);
            let __id = #read_id;
            ::core::result::Result::Ok(__id)
        }

        fn __write_fields(
            &self,
            output: &mut #runtime::Output<'_, __DB>,
        ) -> ::core::result::Result<(), #runtime::BoxDynError> {
            #(#writes)*
            ::core::result::Result::Ok(())
        }

        #add_children
        #write_key
    }
}

fn write_key(mapping: &Mapping, runtime: &RuntimePath) -> Option<TokenStream> {
    mapping.keys.first()?;
    let arms = mapping.keys.iter().enumerate().map(|(index, key)| {
        let write = key.write(runtime);
        quote!(#index => { #write })
    });
    Some(quote! {
        fn write_key(
            index: ::core::primitive::usize,
            values: &dyn ::core::any::Any,
            output: &mut #runtime::Output<'_, __DB>,
        ) -> ::core::result::Result<(), #runtime::BoxDynError> {
            match index {
                #(#arms)*
                _ => {}
            }
            ::core::result::Result::Ok(())
        }
    })
}

/// The functions of the aggregate that do not depend on the database: those of its unique keys, and those to which the
/// registration refers.
pub(super) fn functions(
    aggregate: &Aggregate,
    mapping: &Mapping,
    runtime: &RuntimePath,
) -> TokenStream {
    let Mapping {
        table, rename_all, ..
    } = mapping;
    let version_column = match &mapping.version_column {
        Some(name) => quote!(#name),
        None => quote!(&#runtime::renamed(#rename_all, "version")),
    };
    let ident = &aggregate.ident;
    let names = add_names(
        rename_all,
        [&aggregate.id].into_iter().chain(&mapping.others),
        runtime,
    );
    let id_source = mapping.id_source.value(runtime);
    let archive = mapping.archive.iter();
    let keys = mapping
        .keys
        .iter()
        .map(|key| key.mapping(&aggregate.type_name, rename_all, runtime));
    let children = mapping
        .children
        .iter()
        .map(|child| child.mapping(rename_all, runtime));
    let key_functions = mapping.keys.iter().enumerate();
    let key_functions =
        key_functions.map(|(index, key)| key.function(index, &mapping.visibility, runtime));
    quote! {
        #(#key_functions)*

        #[doc(hidden)]
        fn __outbox_table() -> &'static #runtime::TableMapping {
            static TABLE: #runtime::LazyLock<#runtime::TableMapping> =
                #runtime::LazyLock::new(|| {
                    let root = #runtime::Table::new::<#ident>(#table, #names, #id_source);
                    #runtime::TableMapping::of(root, #version_column)
                        #(.archive(#archive))*
                        #(#keys)*
                        #(.children(#children))*
                });
            &TABLE
        }

        #[doc(hidden)]
        fn __outbox_column_types(types: &mut dyn ::core::any::Any) {
            #[allow(unused_imports)]
            use #runtime::{NotStorable as _, Storable as _};
            (&#runtime::TypesOn::<Self, #runtime::MaybeSqlite>::NEW).fill_in(types);
            (&#runtime::TypesOn::<Self, #runtime::MaybePostgres>::NEW).fill_in(types);
            (&#runtime::TypesOn::<Self, #runtime::MaybeMySql>::NEW).fill_in(types);
        }
    }
}

/// The checks of the children and the unique keys, and `GeneratedId`.
fn items(aggregate: &Aggregate, mapping: &Mapping, runtime: &RuntimePath) -> TokenStream {
    let Aggregate {
        ident,
        type_name,
        id,
        ..
    } = aggregate;
    let mut items = UniqueKey::declare_aliases(&mapping.keys, runtime);
    for child in &mapping.children {
        items.extend(child.check_parent(id, runtime));
    }
    items.extend(mapping.id_source.implement(ident, type_name, id, runtime));
    items
}
