//! The generated code of an entity.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;

use crate::item::{
    ChildrenCode, FieldChecks, Role, add_names, bounds, default_fields, error_span, is_option,
    unraw,
};
use crate::runtime_path::RuntimePath;

use super::model::Entity;

pub(super) fn expand(entity: &Entity, rename_all: &str, runtime: &RuntimePath) -> TokenStream {
    let Entity {
        ident, id, others, ..
    } = entity;
    let (id_field, id_type) = (&id.field, &id.ty);
    let columns = || [id].into_iter().chain(others);
    let names = add_names(rename_all, columns(), runtime);
    let id_source = entity.id_source.value(runtime);
    let generated_id = entity
        .id_source
        .implement(ident, &unraw(ident), id, runtime);
    let bounds = bounds(columns(), runtime);
    let write_id = id.write_id_function(runtime);
    let written = others.iter().filter(|column| column.role == Role::Written);
    let writes = written.map(|column| column.write(runtime));
    let reads = columns().map(|column| column.read_from_row(runtime));
    let defaults = default_fields(&entity.skipped);
    let types = columns().map(|column| column.column_type(runtime));
    let FieldChecks {
        items,
        refuse,
        is_storable,
    } = FieldChecks::new(ident, "entity", columns(), runtime);
    let checked_id = id.id_type();
    let is_optional = is_option(id_type, runtime);
    let id_check = quote_spanned! {error_span(id_type.span())=>
        const _: () = ::core::assert!(
            !#is_optional,
            "the id of an entity can't be optional; remove the `Option`, write `#[entity(generated)]` on it, and take new ids from `uow.next_id`"
        );
    };
    let ChildrenCode {
        aliases,
        bounds: child_bounds,
        reads: child_reads,
        types: child_types,
        are_storable,
        function,
    } = ChildrenCode::new(ident, &entity.children, runtime);
    let tables = entity
        .children
        .iter()
        .map(|child| child.mapping(rename_all, runtime));
    let code = quote! {
        #items
        #aliases
        #id_check
        #generated_id

        #[automatically_derived]
        impl #runtime::Child for #ident {
            #checked_id

            fn child_id(child: &Self) -> &Self::Id {
                &child.#id_field
            }

            fn table(name: &::core::primitive::str) -> #runtime::Table {
                #runtime::Table::new::<Self>(name, #names, #id_source)
            }

            fn child_tables() -> #runtime::Vec<#runtime::ChildTable> {
                <#runtime::Vec<_> as ::core::convert::From<_>>::from([#(#tables),*])
            }
        }

        #[doc(hidden)]
        #[automatically_derived]
        impl<__DB: #runtime::Values> #runtime::ChildRow<__DB> for #ident
        where
            #bounds #child_bounds
        {
            const __IS_STORABLE: ::core::primitive::bool = #is_storable #are_storable;

            #write_id
            #function

            fn write_fields(
                &self,
                output: &mut #runtime::Output<'_, __DB>,
            ) -> ::core::result::Result<(), #runtime::BoxDynError> {
                #refuse
                #(#writes)*
                ::core::result::Result::Ok(())
            }

            fn read_child(
                rows: &#runtime::AggregateRows<'_, __DB>,
            ) -> ::core::result::Result<Self, #runtime::sqlx::Error> {
                #refuse
                let columns = &mut #runtime::Columns::<__DB>::starting_at(rows.root(), rows.first_column());
                ::core::result::Result::Ok(Self { #(#reads,)* #child_reads #defaults })
            }

            fn child_types(types: &mut #runtime::ColumnTypes<__DB>) {
                #(#types)*
                #child_types
            }
        }
    };
    quote!(const _: () = { #code };)
}
