//! `#[domain_event(transparent)]`: an enum whose variants wrap events.
//!
//! The enum itself is never stored. It implements the runtime's `EventSet`, which hands out the event in a variant, and
//! selects the variant by an event's name.

use proc_macro2::{Span, TokenStream};
use quote::{format_ident, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Attribute, Fields, Ident, Item, ItemEnum, Type, Variant};

use crate::diagnostics::Diagnostics;
use crate::item::function::inner_type;
use crate::item::{checked, error_span, head, kind, reject_generics, strip_fields, unraw};
use crate::output;
use crate::runtime_path::RuntimePath;

/// A valid variant.
struct Wrapped {
    variant: Ident,
    event: Type,
    /// Clippy advises a `Box` for a large variant.
    is_boxed: bool,
    /// Its `#[cfg]`. The attribute on the enum runs before they are evaluated.
    conditions: Vec<Attribute>,
}

pub(super) fn generate(
    mut item: Item,
    runtime: &RuntimePath,
    diagnostics: Diagnostics,
) -> TokenStream {
    let model = validate(&item, &diagnostics);
    strip_fields(&mut item, "domain_event");
    output::assemble(
        quote!(#item),
        model,
        diagnostics,
        |(ident, variants)| expand(ident, variants, runtime),
        || stub(&item, runtime),
    )
}

fn validate(item: &Item, diagnostics: &Diagnostics) -> Option<(Ident, Vec<Wrapped>)> {
    let Item::Enum(item) = item else {
        let message = format!(
            "`transparent` needs an enum whose variants wrap events, got {}; for one event, write \
             `#[domain_event(version = 1)]`",
            kind(item)
        );
        diagnostics.error(head(item), message);
        return None;
    };
    reject_generics(&item.generics, "domain_event", diagnostics);
    if item.variants.is_empty() {
        diagnostics.error(
            &item.ident,
            "the enum has no events; add a variant such as `Paid(OrderPaid)`",
        );
    }
    let variants: Vec<_> = item.variants.iter().map(wrapped).collect();
    // An enum with its data in the variants is one mistake, however many variants it has.
    let mut pairs = item.variants.iter().zip(&variants);
    if let Some((variant, _)) = pairs.find(|(_, wrapped)| wrapped.is_none()) {
        let name = &variant.ident;
        let message = format!(
            "each variant must wrap one event; write `{name}({name})`, and declare `struct {name} {{ .. }}` with \
             `#[domain_event(version = 1)]`"
        );
        diagnostics.error(name, message);
    } else if let Some(attribute) = attribute_on_variant(item).or_else(|| attribute_on_field(item))
    {
        diagnostics.error(
            attribute,
            "a variant has no name or version of its own; move `#[domain_event]` to the type that it wraps",
        );
    }
    let variants = variants.into_iter().collect::<Option<_>>()?;
    Some((item.ident.clone(), variants))
}

/// The first `#[domain_event]` on a variant.
pub(super) fn attribute_on_variant(item: &ItemEnum) -> Option<&Attribute> {
    let mut attributes = item.variants.iter().flat_map(|variant| &variant.attrs);
    attributes.find(|attribute| attribute.path().is_ident("domain_event"))
}

fn attribute_on_field(item: &ItemEnum) -> Option<&Attribute> {
    let fields = item.variants.iter().flat_map(|variant| &variant.fields);
    let mut attributes = fields.flat_map(|field| &field.attrs);
    attributes.find(|attribute| attribute.path().is_ident("domain_event"))
}

fn wrapped(variant: &Variant) -> Option<Wrapped> {
    let field = match &variant.fields {
        Fields::Unnamed(fields) if fields.unnamed.len() == 1 => fields.unnamed.first()?,
        _ => return None,
    };
    let boxed = inner_type(&field.ty, "Box");
    let is_condition = |attribute: &&Attribute| attribute.path().is_ident("cfg");
    Some(Wrapped {
        variant: variant.ident.clone(),
        is_boxed: boxed.is_some(),
        event: boxed.unwrap_or_else(|| field.ty.clone()),
        conditions: variant.attrs.iter().filter(is_condition).cloned().collect(),
    })
}

/// The parts of the implementation, each with an element for each variant.
#[derive(Default)]
struct Parts {
    aliases: TokenStream,
    paths: TokenStream,
    names: TokenStream,
    decoders: TokenStream,
    inner: TokenStream,
    into_inner: TokenStream,
    open: TokenStream,
}

fn expand(ident: &Ident, variants: &[Wrapped], runtime: &RuntimePath) -> TokenStream {
    let mut parts = Parts::default();
    for (index, variant) in variants.iter().enumerate() {
        add_variant(&mut parts, ident, index, variant, runtime);
    }
    let Parts {
        aliases,
        paths,
        names,
        decoders,
        inner,
        into_inner,
        open,
    } = parts;
    let name = unraw(ident);
    let registration = output::register(
        runtime,
        quote!(#runtime::TransparentEnum { variants: &[#paths], events: &[#names] }),
    );
    quote! {
        const _: () = {
            #aliases
            #registration

            #[automatically_derived]
            impl #runtime::EventSet for #ident {
                const __NAMES: &'static [&'static ::core::primitive::str] = &[#names];
                const __FIRST: #runtime::EventDecoder = {
                    let [__first, ..] = [#decoders];
                    __first
                };
                const __WRAPPED: &'static [#runtime::EventDecoder] = &[#decoders];

                fn __inner(&self) -> &dyn #runtime::AnyEvent {
                    match self { #inner }
                }

                fn __into_inner(self) -> #runtime::Box<dyn #runtime::AnyEvent> {
                    match self { #into_inner }
                }

                fn __open(__message: &#runtime::Message) -> ::core::result::Result<Self, #runtime::DecodeError> {
                    match __message.metadata.event_type.as_str() {
                        #open
                        __other => ::core::result::Result::Err(#runtime::DecodeError::NoVariant {
                            enum_name: #name,
                            event_type: #runtime::ToOwned::to_owned(__other),
                        }),
                    }
                }
            }
        };
    }
}

fn add_variant(
    parts: &mut Parts,
    ident: &Ident,
    index: usize,
    wrapped: &Wrapped,
    runtime: &RuntimePath,
) {
    let Wrapped {
        variant,
        event,
        conditions,
        ..
    } = wrapped;
    let when = quote!(#(#conditions)*);
    // Through the alias, rustc reports a type that is not an event once.
    let alias = format_ident!("__Event{index}", span = Span::call_site());
    let checked = checked(event, "DomainEvent", "VERSION", runtime);
    let name = quote!(<#alias as #runtime::DomainEvent>::NAME);
    let set = quote!(<#alias as #runtime::EventSet>);
    let (unbox, rebox) = match wrapped.is_boxed {
        true => (quote!(*), quote!(.map(#runtime::Box::new))),
        false => Default::default(),
    };
    let duplicate = format!(
        "an earlier variant wraps an event with the same name; remove `{variant}`. To read older versions, keep only \
         the newest one, with `upcast_from`"
    );
    let earlier = &parts.names;
    let is_new = quote!(!#runtime::has_name(&[#earlier], #name));
    let is_unique = quote_spanned!(error_span(event.span())=> const _: () = ::core::assert!(#is_new, #duplicate););
    parts.aliases.extend(quote! {
        #when type #alias = #checked;
        #when #is_unique
    });
    let path = format!("{}::{}", unraw(ident), unraw(variant));
    parts.paths.extend(quote!(#when #path,));
    parts.names.extend(quote!(#when #name,));
    parts.decoders.extend(quote!(#when #set::__FIRST,));
    let pattern = quote!(#when #ident::#variant(__event));
    (parts.inner).extend(quote!(#pattern => #set::__inner(__event),));
    (parts.into_inner).extend(quote!(#pattern => #set::__into_inner(#unbox __event),));
    parts.open.extend(quote! {
        #when __name if __name == #name => #set::__open(__message) #rebox .map(#ident::#variant),
    });
}

/// For an item with errors, so that its uses are no further errors.
fn stub(item: &Item, runtime: &RuntimePath) -> TokenStream {
    let (ident, generics) = match item {
        Item::Struct(item) => (&item.ident, &item.generics),
        Item::Enum(item) => (&item.ident, &item.generics),
        _ => return TokenStream::new(),
    };
    if !generics.params.is_empty() {
        return TokenStream::new();
    }
    quote! {
        #[automatically_derived]
        impl #runtime::EventSet for #ident {
            const __NAMES: &'static [&'static ::core::primitive::str] = &[];
            const __FIRST: #runtime::EventDecoder = #runtime::EventDecoder {
                name: "",
                versions: 1..=1,
                decode: |_, _| ::core::unreachable!(),
            };

            fn __inner(&self) -> &dyn #runtime::AnyEvent {
                ::core::unreachable!()
            }

            fn __into_inner(self) -> #runtime::Box<dyn #runtime::AnyEvent> {
                ::core::unreachable!()
            }

            fn __open(_: &#runtime::Message) -> ::core::result::Result<Self, #runtime::DecodeError> {
                ::core::unreachable!()
            }
        }
    }
}
