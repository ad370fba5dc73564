//! Finds calls of the unit of work in the body of a handler.
//!
//! It has no type information. So it finds nothing in a body where the name of the unit of work can mean another value.

use proc_macro2::{Delimiter, Group, Ident, TokenStream, TokenTree};
use quote::{ToTokens, quote};
use syn::{FnArg, ItemFn, Pat, Path};

use crate::item::function::contains_word;
use crate::item::snake_case;

/// The name of the second argument, unless the body may declare another variable of this name.
fn unit_of_work(function: &ItemFn) -> Option<&Ident> {
    let FnArg::Typed(argument) = function.sig.inputs.iter().nth(1)? else {
        return None;
    };
    let Pat::Ident(pattern) = &*argument.pat else {
        return None;
    };
    let name = &pattern.ident;
    is_only_used(function.block.to_token_stream(), name, false).then_some(name)
}

/// Whether each `name` is a receiver, is dereferenced, or is an argument of a function.
fn is_only_used(tokens: TokenStream, name: &Ident, are_arguments: bool) -> bool {
    let tokens = Vec::from_iter(tokens);
    // The parameters of a closure look like arguments.
    let are_arguments = are_arguments && !tokens.iter().any(|token| is(token, "|"));
    tokens.iter().enumerate().all(|(index, token)| {
        let before = index.checked_sub(1).and_then(|index| tokens.get(index));
        let after = tokens.get(index + 1);
        match token {
            TokenTree::Group(group) => is_only_used(
                group.stream(),
                name,
                before.is_some_and(is_function) && group.delimiter() == Delimiter::Parenthesis,
            ),
            TokenTree::Ident(ident) if ident == name => {
                let is_argument = are_arguments
                    && before.is_none_or(|token| is(token, ","))
                    && after.is_none_or(|token| is(token, ","));
                is_argument
                    || after.is_some_and(|token| is(token, "."))
                    || before.is_some_and(|token| is(token, "*"))
            }
            _ => true,
        }
    })
}

/// Before the parentheses of a pattern, there is a keyword, punctuation, or a name in upper case.
fn is_function(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Ident(name)
        if name.to_string().starts_with(char::is_lowercase) && !["let", "for", "mut"].iter().any(|keyword| name == keyword))
}

fn is(token: &TokenTree, text: &str) -> bool {
    !matches!(token, TokenTree::Group(_)) && token.to_string() == text
}

/// Replaces `uow.commit()` and `uow.rollback()` by errors. rustc would report a move out of a reference.
pub(super) fn reject_transaction_end(function: &mut ItemFn) {
    let body = function.block.to_token_stream();
    if (contains_word(body.clone(), "commit") || contains_word(body.clone(), "rollback"))
        && let Some(name) = unit_of_work(function)
        && let Some(body) = with_errors(body, name)
        && let Ok(block) = syn::parse2(body)
    {
        *function.block = block;
    }
}

/// Returns `None` if there is nothing to replace.
fn with_errors(tokens: TokenStream, name: &Ident) -> Option<TokenStream> {
    let tokens = Vec::from_iter(tokens);
    let (mut output, mut is_changed) = (Vec::<TokenTree>::new(), false);
    let mut rest = tokens.as_slice();
    while let [token, after @ ..] = rest {
        if let Some((method, [TokenTree::Group(_), after @ ..])) = call(output.last(), rest, name)
            && let Some(message) = transaction_end(method)
        {
            let error = syn::Error::new_spanned(method, message).to_compile_error();
            output.extend(quote!((#error)));
            (rest, is_changed) = (after, true);
            continue;
        }
        if let TokenTree::Group(group) = token
            && let Some(inner) = with_errors(group.stream(), name)
        {
            let mut changed = Group::new(group.delimiter(), inner);
            changed.set_span(group.span());
            output.push(changed.into());
            is_changed = true;
        } else {
            output.push(token.clone());
        }
        rest = after;
    }
    is_changed.then(|| output.into_iter().collect())
}

fn transaction_end(method: &Ident) -> Option<&'static str> {
    match method.to_string().as_str() {
        "commit" => Some(
            "a handler can't commit; remove this call, because the runtime commits when the handler returns `Ok(())`",
        ),
        "rollback" => Some(
            "a handler can't roll back; return an error to roll everything back, or use `savepoint` and `rollback_to`",
        ),
        _ => None,
    }
}

/// The method and the tokens after it, if the tokens begin with `name.method`.
fn call<'a>(
    before: Option<&TokenTree>,
    tokens: &'a [TokenTree],
    name: &Ident,
) -> Option<(&'a Ident, &'a [TokenTree])> {
    match tokens {
        [
            TokenTree::Ident(receiver),
            dot,
            TokenTree::Ident(method),
            after @ ..,
        ] if receiver == name && is(dot, ".") && !before.is_some_and(|token| is(token, ".")) => {
            Some((method, after))
        }
        _ => None,
    }
}

/// The `Order` in `uow.get::<Order>(..)`, and in `let mut order = Order..; uow.add(&mut order)`.
pub(super) fn aggregates(function: &ItemFn) -> Vec<Path> {
    let body = function.block.to_token_stream();
    // With these, a type of the body may not exist in the signature.
    let has_own_types = ["use", "struct", "type", "mod", "cfg"]
        .iter()
        .any(|word| contains_word(body.clone(), word));
    match unit_of_work(function) {
        Some(name) if !has_own_types => aggregates_in(body, name, Vec::new()),
        _ => Vec::new(),
    }
}

/// `created` has the variables that are named after their type.
fn aggregates_in(tokens: TokenStream, name: &Ident, mut created: Vec<(Ident, Ident)>) -> Vec<Path> {
    let tokens = Vec::from_iter(tokens);
    let mut found = Vec::new();
    let (mut before, mut rest) = (None, tokens.as_slice());
    while let [token, after @ ..] = rest {
        match (token, call(before, rest, name)) {
            // A macro can drop its arguments.
            (TokenTree::Group(group), _) if !before.is_some_and(|token| is(token, "!")) => {
                found.extend(aggregates_in(group.stream(), name, created.clone()));
            }
            (_, Some((method, [TokenTree::Group(arguments), ..]))) if method == "add" => {
                let variable = arguments.stream().into_iter().last();
                let is_added = |(own, _): &&(Ident, Ident)| {
                    variable
                        .as_ref()
                        .is_some_and(|added| *own == added.to_string())
                };
                found.extend(
                    created
                        .iter()
                        .rfind(is_added)
                        .map(|(_, ty)| Path::from(ty.clone())),
                );
            }
            (_, Some((method, after))) if LOADS.iter().any(|load| method == load) => {
                found.extend(turbofish(after))
            }
            _ => created.extend(creation(rest)),
        }
        (before, rest) = (Some(token), after);
    }
    found
}

const LOADS: [&str; 6] = [
    "get",
    "get_for_update",
    "get_many",
    "find",
    "find_for_update",
    "update",
];

/// The first type, if the tokens begin with `::<Type`.
fn turbofish(tokens: &[TokenTree]) -> Option<Path> {
    let [_, _, open, rest @ ..] = tokens else {
        return None;
    };
    let path = rest
        .iter()
        .take_while(|token| !is(token, ">") && !is(token, ","));
    syn::parse2(path.cloned().collect())
        .ok()
        .filter(|_| is(open, "<"))
}

/// The variable and the type, if the tokens begin with `mut order = Order` or `mut order: Order`.
fn creation(tokens: &[TokenTree]) -> Option<(Ident, Ident)> {
    match tokens {
        [
            keyword,
            TokenTree::Ident(variable),
            _,
            TokenTree::Ident(ty),
            ..,
        ] if is(keyword, "mut") && ty != variable && *variable == snake_case(&ty.to_string()) => {
            Some((variable.clone(), ty.clone()))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use syn::parse_quote;

    use super::*;

    fn handler(body: &TokenStream) -> ItemFn {
        parse_quote!(async fn f(event: E, uow: U) { #body })
    }

    #[test]
    fn only_the_commit_of_the_argument_is_an_error() {
        for (body, is_error) in [
            (quote!(help(uow, 1); if a { uow.commit().await?; }), true),
            (quote!(other.uow.commit()), false),
            (quote!(let uow = begin(); uow.commit()), false),
            (quote!(let (a, uow) = begin(); uow.commit()), false),
            (
                quote!(if let Some(uow) = a {
                    uow.commit()
                }),
                false,
            ),
            (
                quote!(match a {
                    uow => uow.commit(),
                }),
                false,
            ),
            (quote!(run(|a, uow, b| uow.commit())), false),
            (quote!(run(|uow| uow.commit())), false),
        ] {
            let mut function = handler(&body);
            reject_transaction_end(&mut function);
            assert_eq!(
                contains_word(function.to_token_stream(), "compile_error"),
                is_error,
                "{body}"
            );
        }
    }

    #[test]
    fn aggregates_are_found_where_their_type_is_certain() {
        for (body, expected) in [
            (
                quote!(if a {
                    uow.get::<a::Order>(&id)
                }),
                "a :: Order",
            ),
            (
                quote!(let mut order = Order::new(); uow.add(&mut order)),
                "Order",
            ),
            (
                quote!(let mut order = Factory::order(); uow.add(&mut order)),
                "",
            ),
            (quote!(let mut order = Order::new();), ""),
            (quote!(use a::Order;, uow.get::<Order>(&id)), ""),
            (quote!(#[cfg(a)] uow.get::<Order>(&id);), ""),
            (quote!(skip!(uow.get::<Order>(&id))), ""),
        ] {
            let found = aggregates(&handler(&body));
            assert_eq!(quote!(#(#found)*).to_string(), expected, "{body}");
        }
    }
}
