//! Properties that the expansion of every attribute has.

use proc_macro2::{TokenStream, TokenTree};
use quote::quote;

use crate::aggregate::aggregate;
use crate::domain_event::domain_event;
use crate::entity::entity;
use crate::idempotent_handler::idempotent_handler;
use crate::saga::saga;
use crate::value_object::value_object;

/// Expansions of each attribute, valid and invalid, with a renamed runtime.
fn expansions() -> Vec<TokenStream> {
    let path = quote!(crate = "::renamed");
    vec![
        domain_event(
            quote!(version = 2, key = "{id}:{0}", upcast_from = Old, #path),
            quote!(
                pub struct Paid {
                    id: i64,
                }
            ),
        ),
        domain_event(
            quote!(version = 2, key = "{id}", upcast_from = Old, #path),
            quote!(
                pub struct Paid {
                    id: i64,
                }
            ),
        ),
        aggregate(
            quote!(events(Paid), #path),
            quote!(
                pub struct Order {
                    id: i64,
                    #[aggregate(json)]
                    lines: Lines,
                    #[aggregate(embed)]
                    price: Money,
                    #[aggregate(skip)]
                    cache: Cache,
                    root: AggregateRoot,
                }
            ),
        ),
        aggregate(
            quote!(persistence = custom, #path),
            quote!(
                pub struct Order {
                    id: i64,
                    root: AggregateRoot,
                }
            ),
        ),
        aggregate(
            quote!(events(Paid), #path),
            quote!(
                pub struct Order;
            ),
        ),
        value_object(
            quote!(#path),
            quote!(
                pub struct Money {
                    cents: i64,
                }
            ),
        ),
        aggregate(
            quote!(unique(id.tenant, number), archive = "deleted_at", #path),
            quote!(
                pub struct Invoice {
                    #[aggregate(id, embed)]
                    id: Key,
                    number: Option<String>,
                    #[aggregate(children = "lines", parent = ["a", "b"], position = "n")]
                    lines: Vec<Line>,
                    root: AggregateRoot,
                }
            ),
        ),
        entity(
            quote!(#path),
            quote!(
                pub struct Line {
                    #[entity(generated)]
                    id: i64,
                }
            ),
        ),
        value_object(
            quote!(id, #path),
            quote!(
                pub struct Key {
                    tenant: i64,
                }
            ),
        ),
        value_object(
            quote!(#path),
            quote!(
                pub struct Money;
            ),
        ),
        idempotent_handler(
            quote!(key = "{message_id}:{event.id}", versions = 1..=2, timeout = "30s", #path),
            quote!(
                async fn pay<DB: Shop>(
                    event: Envelope<Paid>,
                    uow: &mut UnitOfWork<'_, DB>,
                    State(limits): State<Limits>,
                ) -> Result<(), Error> {
                }
            ),
        ),
        saga(
            quote!(id = i64, events(Paid), version = 2, upcast_from = Old, #path),
            quote!(
                pub struct Fulfilment;
            ),
        ),
        saga(
            quote!(#path),
            quote!(
                pub struct Fulfilment {}
            ),
        ),
        saga(
            quote!(consumer = "fulfilment", correlate = id, #path),
            quote!(impl Fulfilment {
                fn paid(_: &Paid, _: &mut SagaContext<Self>) -> Self {}
            }),
        ),
        saga(quote!(#path), quote!(impl Fulfilment {})),
    ]
}

/// The first segments of all absolute paths.
fn roots(tokens: TokenStream, found: &mut Vec<String>) {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    for (index, token) in tokens.iter().enumerate() {
        if let TokenTree::Group(group) = token {
            roots(group.stream(), found);
        }
        let colon = |index: usize| matches!(tokens.get(index), Some(TokenTree::Punct(punct)) if punct.as_char() == ':');
        let continues = index
            .checked_sub(1)
            .is_some_and(|before| match &tokens[before] {
                TokenTree::Ident(_) | TokenTree::Literal(_) => true,
                TokenTree::Punct(punct) => matches!(punct.as_char(), ':' | '>'),
                TokenTree::Group(_) => false,
            });
        if colon(index) && colon(index + 1) && !continues {
            found.push(tokens[index + 2].to_string());
        }
    }
}

#[test]
fn generated_code_uses_only_core_and_the_runtime() {
    for expansion in expansions() {
        let mut found = Vec::new();
        roots(expansion.clone(), &mut found);
        assert!(!found.is_empty());
        found.retain(|root| root != "core" && root != "renamed");
        assert_eq!(found, Vec::<String>::new(), "{expansion}");
    }
}

#[test]
fn generated_code_uses_the_name_of_a_renamed_runtime() {
    for expansion in expansions() {
        let text = expansion.to_string();
        assert!(text.contains("renamed"), "{text}");
        assert!(!text.contains("outbox_runtime"), "{text}");
    }
}

#[test]
fn an_item_with_an_error_is_kept_and_gets_stubs() {
    let expansion = domain_event(
        quote!(),
        quote!(
            pub struct Paid {
                pub id: i64,
            }
        ),
    );
    let text = expansion.to_string();
    assert!(text.contains("compile_error"), "{text}");
    assert!(text.contains("pub struct Paid { pub id : i64"), "{text}");
    assert!(text.contains("DomainEvent for Paid"), "{text}");
}

#[test]
fn invalid_rust_is_returned_with_an_error() {
    let expansion = aggregate(quote!(), quote!(pub struct Order { id: }));
    let text = expansion.to_string();
    assert!(
        text.contains("compile_error") && text.contains("pub struct Order"),
        "{text}"
    );
}

#[test]
fn an_event_has_a_skipped_field_only_on_purpose() {
    for key in [
        quote!(skip),
        quote!(skip_serializing),
        quote!(skip_deserializing),
    ] {
        let is_refused = |ty: TokenStream| {
            let item = quote! { struct Sent { #[serde(default, #key)] pdf: #ty } };
            let text = domain_event(quote!(version = 1), item).to_string();
            text.contains(&format!("`{key}` loses the field's value"))
        };
        assert!(is_refused(quote!(String)));
        assert!(!is_refused(quote!(Skipped<String>)) && !is_refused(quote!(PhantomData<u8>)));
    }
}

#[test]
fn the_event_name_of_timeouts_is_reserved() {
    let item = quote! { struct Late { id: i64 } };
    let text = domain_event(quote!(version = 1, name = "@timeout"), item).to_string();
    assert!(text.contains("reserved for sagas"), "{text}");
}
