//! The code of the fields with `children`.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::Ident;
use syn::spanned::Spanned;

use crate::runtime_path::RuntimePath;

use super::{ChildField, Column, ColumnKind, alias, declare_checked, error_span, unraw};

/// What the fields add to the implementation that stores their aggregate or entity on `__DB`.
#[derive(Default)]
pub(crate) struct ChildrenCode {
    /// The aliases that check their types.
    pub(crate) aliases: TokenStream,
    pub(crate) bounds: TokenStream,
    /// The fields in a struct literal, read from `rows`.
    pub(crate) reads: TokenStream,
    /// The statements that add to `types`.
    pub(crate) types: TokenStream,
    /// The end of the expression for `__IS_STORABLE`.
    pub(crate) are_storable: TokenStream,
    /// The function `__add_children`.
    pub(crate) function: Option<TokenStream>,
}

impl ChildrenCode {
    pub(crate) fn new(owner: &Ident, fields: &[ChildField], runtime: &RuntimePath) -> Self {
        let (mut code, mut arms) = (Self::default(), TokenStream::new());
        for (index, child) in fields.iter().enumerate() {
            let (field, ty) = (&child.field, alias(&child.field, &child.ty));
            let at_type = runtime.at(ty.span());
            let (element, bound) = match child.column {
                Some(_) => (
                    quote!(#runtime::AsColumn),
                    Ident::new("ColumnValue", ty.span()),
                ),
                None => (quote!(#runtime::AsRow), Ident::new("ChildRow", ty.span())),
            };
            let key = child.key_alias();
            code.aliases.extend(child.declare_alias(owner, runtime));
            code.aliases.extend(child.declare_key(runtime));
            let list = quote!(<#ty as #runtime::Children>);
            let map_key = quote!(#runtime::MapKey<__DB, #list::Key, #list::Child>);
            code.bounds.extend(quote!(#key: #map_key,));
            code.bounds.extend(quote_spanned!(ty.span()=> <#ty as #at_type::Children>::Child: #at_type::#bound<__DB>,));
            code.reads
                .extend(quote!(#field: rows.children::<#ty, #key, #element>(#index)?,));
            code.types
                .extend(quote!(#runtime::ColumnTypes::children::<#ty, #key, #element>(types);));
            if child.column.is_none() {
                let row = quote!(<#list::Child as #runtime::ChildRow<__DB>>);
                code.are_storable.extend(quote!(&& #row::__IS_STORABLE));
            }
            code.are_storable
                .extend(quote!(&& <#key as #map_key>::IS_STORABLE));
            let name = unraw(field);
            arms.extend(quote!(#index => #runtime::add_nodes::<__DB, #ty, #key, #element>(#name, &self.#field, __nodes),));
        }
        code.function = (!fields.is_empty()).then(|| quote! {
            fn __add_children<'a>(&'a self, index: ::core::primitive::usize, __nodes: &mut #runtime::Nodes<'a, __DB>) {
                match index {
                    #arms
                    _ => {}
                }
            }
        });
        code
    }
}

impl ChildField {
    fn declare_alias(&self, owner: &Ident, runtime: &RuntimePath) -> TokenStream {
        let ty = &self.ty;
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        let check = match self.column {
            None => quote_spanned!(span=> #runtime::has_child_rows::<#ty>()),
            Some(_) => quote_spanned!(span=> #runtime::is_children::<#ty>()),
        };
        // The other checks use this alias, so they are silent if it has an error.
        let list =
            quote_spanned!(span=> type __List = <#ty as #runtime::Checked<{ #check }>>::Type;);
        let is_plain = self.column.as_ref().map(|column| quote_spanned! {error_span(column.span())=>
            #[allow(unused_imports)]
            use #runtime::ProbeDefaults as _;
            type __Element = #runtime::Probe<<__List as #runtime::Children>::Child>;
            ::core::assert!(
                __Element::ON_SQLITE | __Element::ON_POSTGRES | __Element::ON_MYSQL,
                "`column` needs values that fit in one column, such as ids, `String` or `i64`; remove it for entities and value objects with fields"
            );
        });
        let has_order = self.position.as_ref().map(|(column, _)| quote_spanned! {error_span(column.span())=>
            ::core::assert!(
                !::core::matches!(<__List as #runtime::Children>::COLLECTION, #runtime::Collection::Set),
                "a set has no order to store; remove `position`, or use a `Vec`"
            );
        });
        let position = self.position.as_ref().map(|(column, _)| {
            (column, "a map has no order to store; remove `position` and give the child a field for this column, or use a `Vec`")
        });
        let order_by = self.order_by.as_ref().map(|column| {
            (
                column,
                "a map does not keep the order of a load; remove `order_by`, or use a `Vec`",
            )
        });
        let is_no_map = position.or(order_by).map(|(column, message)| quote_spanned! {error_span(column.span())=>
            ::core::assert!(
                !::core::matches!(<__List as #runtime::Children>::COLLECTION, #runtime::Collection::SortedMap | #runtime::Collection::HashMap),
                #message
            );
        });
        // Only rustc knows the collection behind an alias or a newtype.
        let is_no_list = (is_no_map.is_none() && self.unordered.is_none()).then(|| quote_spanned! {span=>
            ::core::assert!(
                !::core::matches!(<__List as #runtime::Children>::COLLECTION, #runtime::Collection::List),
                "a load does not keep the order of this list; after `children`, write `position = \"position\"` to store the order in that column, `order_by = \"...\"` to sort by a column, or `unordered` if the order has no meaning"
            );
        });
        let check = match (&is_plain, &is_no_map, &is_no_list) {
            (None, None, None) => check,
            _ => quote!(#list #is_plain #has_order #is_no_map #is_no_list true),
        };
        declare_checked(owner, &self.field, ty, &check, runtime)
    }

    /// The expression for its `ChildTable`. `rule` is the `rename_all` of its owner.
    pub(crate) fn mapping(&self, rule: &str, runtime: &RuntimePath) -> TokenStream {
        let Self {
            table, references, ..
        } = self;
        let (field, ty) = (unraw(&self.field), alias(&self.field, &self.ty));
        let new = match &self.column {
            Some(column) => quote!(of_column::<#ty>(#field, #table, #column)),
            None => quote!(of_rows::<#ty>(#field, #table)),
        };
        let parent = self
            .parent
            .iter()
            .map(|name| match self.has_default_parent {
                true => quote!(&#runtime::renamed(#rule, #name)),
                false => quote!(#name),
            });
        let position = self
            .position
            .iter()
            .map(|(column, first)| quote!(#column, #first));
        let discriminators = self.discriminators.iter().map(|one| {
            let (column, value, is_integer) = (&one.column, &one.value, one.is_integer);
            quote!(#column, #value, #is_integer)
        });
        let key = self.key_columns(runtime);
        let (order_by, archive) = (self.order_by.iter(), self.archive.iter());
        quote! {
            #runtime::ChildTable::#new
                .key(#key)
                .parent(&[#(#parent),*], &[#(#references),*])
                #(.discriminator(#discriminators))*
                #(.position(#position))*
                #(.order_by(#order_by))*
                #(.archive(#archive))*
        }
    }

    /// A constant that fails to compile if `parent` does not match an aggregate's composite id.
    pub(crate) fn check_parent(&self, id: &Column, runtime: &RuntimePath) -> Option<TokenStream> {
        let first = self
            .parent
            .first()
            .filter(|_| id.kind == ColumnKind::Embedded && self.references.is_empty())?;
        let (ty, count) = (id.checked(), self.parent.len());
        let parts = quote!(<#ty as #runtime::CompositeId>::PARTS);
        Some(quote_spanned! {error_span(first.span())=>
            const _: () = ::core::assert!(
                #parts == #count,
                "`parent` needs one column for each field of the composite id; list them in the order of the fields"
            );
        })
    }
}
