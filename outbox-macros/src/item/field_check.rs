//! Checks the type of each stored field once, on the field. `docs/decisions/field-checks.md` has the reasons.
//!
//! A checked field gets a type alias whose constant argument is the check. The other generated code uses the alias.

use proc_macro2::{Group, Ident, TokenStream, TokenTree};
use quote::{ToTokens, format_ident, quote, quote_spanned};
use syn::Type;
use syn::spanned::Spanned;

use crate::runtime_path::RuntimePath;

use super::type_shape::{Shape, is_basic, list_problem};
use super::{Column, ColumnKind, Role, error_span, unraw};

const INSIDE: &str = "it lacks the type inside of this value object; write a column's type in its attribute, such as `stored_as = i32`; a newtype then converts with `TryFrom` and `From`";

/// The checks of a struct's columns.
pub(crate) struct FieldChecks {
    /// The aliases, and the function that [`refuse`](Self::refuse) calls.
    pub(crate) items: TokenStream,
    /// The statement that fails the build of a function with the parameter `__DB`, once it is used, if `__DB` can't store a field.
    pub(crate) refuse: TokenStream,
    /// The constant expression that is `false` if `refuse`, or that of an embedded value object, would fail.
    pub(crate) is_storable: TokenStream,
}

impl FieldChecks {
    /// `owner` is the struct, and `attribute` the name of its attribute.
    pub(crate) fn new<'a>(
        owner: &Ident,
        attribute: &str,
        columns: impl IntoIterator<Item = &'a Column>,
        runtime: &RuntimePath,
    ) -> Self {
        let mut items = TokenStream::new();
        let (mut on_database, mut is_storable) = (TokenStream::new(), quote!(true));
        for column in columns {
            items.extend(column.declare_alias(owner, attribute, runtime));
            let alias = column.checked();
            if column.kind == ColumnKind::Embedded {
                is_storable
                    .extend(quote!(&& <#alias as #runtime::ValueObjectRow<__DB>>::__IS_STORABLE));
            }
            if column.is_probed() {
                is_storable.extend(quote!(&& #alias::is_stored_on::<__DB>()));
                let span = error_span(column.field.span());
                let runtime = runtime.at(span);
                let [sqlite, postgres, mysql] = ["SQLite", "PostgreSQL", "MySQL"]
                    .map(|database| column.problem_on(database, attribute));
                on_database.extend(quote_spanned! {span=>
                    #runtime::refuse(#alias::problem_on::<__DB>(#sqlite, #postgres, #mysql));
                });
            }
        }
        let refuse = (!on_database.is_empty()).then(|| {
            // rustc reports one error for each instance, so all methods share this function. Inlining would evaluate the
            // constant in code that is never used.
            items.extend(quote! {
                use #runtime::{Probe as __Probe, ProbeDefaults as _};

                #[inline(never)]
                fn __outbox_check_database<__DB: #runtime::Values>() {
                    const { #on_database }
                }
            });
            quote!(__outbox_check_database::<__DB>();)
        });
        Self {
            items,
            refuse: refuse.unwrap_or_default(),
            is_storable,
        }
    }
}

impl Column {
    /// The field's type after its check; for a plain column, the result of its probe.
    pub(crate) fn checked(&self) -> Ident {
        alias(&self.field, &self.ty)
    }

    /// Whether it is a plain column that may not be storable. A verbatim type is a part of a composite id, which its value object probes.
    pub(super) fn is_probed(&self) -> bool {
        self.kind == ColumnKind::Plain
            && !is_basic(&self.ty)
            && !matches!(self.ty, Type::Verbatim(_))
    }

    /// The error on `database` if only others store the field.
    fn problem_on(&self, database: &str, attribute: &str) -> TokenStream {
        let json = format!("write `#[{attribute}(json)]` on it");
        let remedy = match (Shape::of(&self.ty), database) {
            (Shape::Known("INTEGER"), _) => {
                "it has no unsigned integers; use `i64` or `i32`".to_owned()
            }
            _ if self.role == Role::Id => {
                "use an id around an `i64`, a `String` or a `Uuid`".to_owned()
            }
            (Shape::Known("DECIMAL"), _) => "store cents in an `i64`".to_owned(),
            (Shape::List(_), "SQLite" | "MySQL") => format!("it has no arrays; {json}"),
            _ => {
                format!("use a type that sqlx supports there, such as `i64` or `String`, or {json}")
            }
        };
        let error = |remedy| format!("this field can't be stored on {database}: {remedy}");
        let (error, inside) = (error(&*remedy), error(INSIDE));
        match Shape::of(&self.ty) {
            Shape::Other(ty) => {
                quote!(if <__Probe<#ty>>::IS_ONE_COLUMN { #inside } else { #error })
            }
            _ => quote!(#error),
        }
    }

    fn declare_alias(&self, owner: &Ident, attribute: &str, runtime: &RuntimePath) -> TokenStream {
        let ty = &self.ty;
        let span = error_span(ty.span());
        let runtime = &runtime.at(span);
        let check = match (self.kind, self.role) {
            (ColumnKind::Plain, _) if self.is_probed() => {
                let probe = self.probe(attribute, runtime);
                return declare(owner, &self.field, ty, quote!(#runtime::Field<{ #probe }>));
            }
            (ColumnKind::Plain, _) => return TokenStream::new(),
            (ColumnKind::Json, _) => quote_spanned!(span=> #runtime::is_json::<#ty>()),
            (ColumnKind::Embedded, Role::Id) => {
                quote_spanned!(span=> <#ty as #runtime::CompositeId>::PARTS > 0)
            }
            (ColumnKind::Embedded, Role::Written | Role::ReadOnly) => quote_spanned! {span=>
                ::core::assert!(
                    !<#ty as #runtime::ValueObject>::IS_AMBIGUOUS,
                    "all fields of this value object are optional, so `Some` could be loaded as `None`; remove the `Option` here, or from one of its fields"
                );
                true
            },
        };
        declare_checked(owner, &self.field, ty, &check, runtime)
    }

    /// Generates a constant expression that finds which enabled databases can store the field. If no database can, the
    /// expression is a compile error with the remedy.
    fn probe(&self, attribute: &str, runtime: &RuntimePath) -> TokenStream {
        let ty = &self.ty;
        let problem = |name: &str| {
            let (name, attribute) = (format_ident!("{name}"), format_ident!("{attribute}"));
            quote!(#runtime::problem::#name.#attribute)
        };
        let (inner, cases, other): (_, &[_], _) = match (Shape::of(ty), self.role) {
            (Shape::Known(name), _) => (ty, &[], name),
            (Shape::Other(inner) | Shape::List(inner), Role::Id) => (inner, &[], "ID"),
            (Shape::Map(value), _) => (
                value,
                &[
                    ("IS_AGGREGATE", "AGGREGATE"),
                    ("IS_VALUE_OBJECT", "MAP"),
                    ("IS_CHILD", "CHILDREN"),
                ],
                "MAP",
            ),
            (Shape::List(element), _) => (
                element,
                &[("IS_AGGREGATE", "AGGREGATE"), ("IS_CHILD", "CHILDREN")],
                list_problem(element),
            ),
            (Shape::Other(inner), _) => (
                inner,
                &[
                    ("IS_AGGREGATE", "AGGREGATE"),
                    ("IS_ONE_COLUMN", "ONE_COLUMN"),
                    ("IS_VALUE_OBJECT", "VALUE_OBJECT"),
                    ("IS_CHILD", "CHILDREN"),
                ],
                "OTHER",
            ),
        };
        let cases = cases.iter().map(|(property, name)| {
            let (property, problem) = (format_ident!("{property}"), problem(name));
            quote!(if <__Probe<#inner>>::#property { #problem } else)
        });
        let (other, probe) = (problem(other), quote!(__Probe));
        quote_spanned! {error_span(ty.span())=>
            #runtime::stored_on(
                <#probe<#ty>>::ON_SQLITE,
                <#probe<#ty>>::ON_POSTGRES,
                <#probe<#ty>>::ON_MYSQL,
                #(#cases)* { #other },
            )
        }
    }

    /// Declares `__OutboxInner` as the type inside of a newtype, through its check. So a field of that newtype has no
    /// second error. rustdoc gets the type without its check.
    pub(crate) fn declare_inner(&self, owner: &Ident, runtime: &RuntimePath) -> TokenStream {
        let (ty, field) = (
            replace_self(self.ty.to_token_stream(), owner),
            self.checked(),
        );
        if !self.is_probed() {
            return quote!(type __OutboxInner = #ty;);
        }
        quote! {
            #[cfg(doc)]
            type __OutboxInner = #ty;
            #[cfg(not(doc))]
            type __OutboxInner = <#ty as #runtime::Checked<{ #field::CHECK }>>::Type;
        }
    }
}

/// The name of the alias of a checked field.
pub(crate) fn alias(field: &Ident, ty: &Type) -> Ident {
    format_ident!("__Outbox_{}", unraw(field), span = error_span(ty.span()))
}

/// Declares the alias of a field as its type. If `check` does not compile, uses of the alias have no further errors.
pub(crate) fn declare_checked(
    owner: &Ident,
    field: &Ident,
    ty: &Type,
    check: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    let checked = quote!(<#ty as #runtime::Checked<{ #check }>>::Type);
    declare(owner, field, ty, checked)
}

fn declare(owner: &Ident, field: &Ident, ty: &Type, value: TokenStream) -> TokenStream {
    let (alias, value) = (alias(field, ty), replace_self(value, owner));
    quote!(type #alias = #value;)
}

/// An alias is outside of the struct, where `Self` has no meaning.
fn replace_self(tokens: TokenStream, owner: &Ident) -> TokenStream {
    let replace = |token| match token {
        TokenTree::Ident(ident) if ident == "Self" => TokenTree::Ident(owner.clone()),
        TokenTree::Group(group) => {
            let mut replaced = Group::new(group.delimiter(), replace_self(group.stream(), owner));
            replaced.set_span(group.span());
            TokenTree::Group(replaced)
        }
        other => other,
    };
    tokens.into_iter().map(replace).collect()
}
