//! Finds the calls that the body of a handler makes on its unit of work.
//!
//! It has no type information. So it finds nothing in a body where the name of the unit of work can mean another value.

use proc_macro2::{Delimiter, Ident, TokenStream, TokenTree};
use quote::ToTokens;
use syn::parse::Parser;
use syn::{FnArg, ItemFn, Pat, PatIdent, Path};

use crate::item::function::contains_word;
use crate::item::snake_case;

/// The second argument, unless the body may declare another variable of its name.
fn unit_of_work(function: &ItemFn) -> Option<&PatIdent> {
    let FnArg::Typed(argument) = function.sig.inputs.iter().nth(1)? else {
        return None;
    };
    let Pat::Ident(pattern) = &*argument.pat else {
        return None;
    };
    is_only_used(function.block.to_token_stream(), &pattern.ident, false).then_some(pattern)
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

/// Whether the body calls `uow.commit` or `uow.rollback`.
///
/// It is `false` for `mut uow`, which can be the receiver of a user's method on `&mut &mut UnitOfWork`.
pub(super) fn ends_transaction(function: &ItemFn) -> bool {
    unit_of_work(function).is_some_and(|uow| {
        uow.mutability.is_none() && calls_end(function.block.to_token_stream(), &uow.ident)
    })
}

fn calls_end(tokens: TokenStream, name: &Ident) -> bool {
    let tokens = Vec::from_iter(tokens);
    let (mut before, mut rest) = (None, tokens.as_slice());
    while let [token, after @ ..] = rest {
        let is_end = match (token, call(before, rest, name)) {
            (TokenTree::Group(group), _) => calls_end(group.stream(), name),
            (_, Some((method, _))) => method == "commit" || method == "rollback",
            _ => false,
        };
        if is_end {
            return true;
        }
        (before, rest) = (Some(token), after);
    }
    false
}

/// The `Order` in `uow.get::<Order>(..)`, `uow.update(&id, |order: &mut Order| ..)` and `let order: Order = uow.get(..)`.
///
/// With `guesses`, also that in `let mut order = Order..; uow.add(&mut order)`, where `order` can have another type.
pub(super) fn aggregates(function: &ItemFn, guesses: bool) -> Vec<Path> {
    let body = function.block.to_token_stream();
    // With these, a type of the body may not exist in the signature.
    let has_own_types = ["use", "struct", "type", "mod", "cfg"]
        .iter()
        .any(|word| contains_word(body.clone(), word));
    match unit_of_work(function) {
        Some(uow) if !has_own_types => aggregates_in(body, &uow.ident, guesses.then(Vec::new)),
        _ => Vec::new(),
    }
}

/// `created` has the variables that are named after their type; `None` to ignore them.
fn aggregates_in(
    tokens: TokenStream,
    name: &Ident,
    mut created: Option<Vec<(Ident, Ident)>>,
) -> Vec<Path> {
    let tokens = Vec::from_iter(tokens);
    let mut found = Vec::new();
    let (mut before, mut rest) = (None, tokens.as_slice());
    while let [token, after @ ..] = rest {
        match (token, call(before, rest, name)) {
            // A macro can drop its arguments.
            (TokenTree::Group(group), _) if !before.is_some_and(|token| is(token, "!")) => {
                found.extend(aggregates_in(group.stream(), name, created.clone()));
            }
            (_, Some((method, [TokenTree::Group(arguments), ..])))
                if WRITES.iter().any(|write| method == write) =>
            {
                let variable = arguments.stream().into_iter().last();
                let is_added = |(own, _): &&(Ident, Ident)| {
                    variable
                        .as_ref()
                        .is_some_and(|added| *own == added.to_string())
                };
                found.extend(
                    created
                        .iter()
                        .flatten()
                        .rfind(is_added)
                        .map(|(_, ty)| Path::from(ty.clone())),
                );
            }
            (_, Some((method, [TokenTree::Group(arguments), ..]))) if method == "update" => {
                found.extend(closure_parameter(&Vec::from_iter(arguments.stream())));
            }
            (_, Some((method, after))) if LOADS.iter().any(|load| method == load) => {
                found.extend(turbofish(after));
            }
            _ => {
                found.extend(loaded_variable(rest, name));
                if let Some(created) = &mut created {
                    created.extend(creation(rest));
                }
            }
        }
        (before, rest) = (Some(token), after);
    }
    found
}

const WRITES: [&str; 3] = ["add", "save", "remove"];

const LOADS: [&str; 7] = [
    "find_by",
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

/// The type, if the arguments contain `|order: &mut Order|`.
fn closure_parameter(arguments: &[TokenTree]) -> Option<Path> {
    match arguments.split(|token| is(token, "|")).nth(1)? {
        [_, colon, and, keyword, ty @ ..]
            if is(colon, ":") && is(and, "&") && is(keyword, "mut") =>
        {
            plain_path(ty)
        }
        _ => None,
    }
}

/// The aggregate, if the tokens begin with `let order: Order = uow.get(..).await?;` or a similar load.
fn loaded_variable(tokens: &[TokenTree], name: &Ident) -> Option<Path> {
    tokens.first().filter(|token| is(token, "let"))?;
    let statement = tokens.split(|token| is(token, ";")).next()?;
    let (declaration, value) =
        statement.split_at(statement.iter().position(|token| is(token, "="))?);
    let ty = declaration.splitn(2, |token| is(token, ":")).nth(1)?;
    let (method, [TokenTree::Group(_), _, keyword, end]) = call(None, value.get(1..)?, name)?
    else {
        return None;
    };
    if !is(keyword, "await") || !is(end, "?") {
        return None;
    }
    match (method.to_string().as_str(), ty) {
        ("get" | "get_for_update", _) => plain_path(ty),
        ("find" | "find_for_update" | "find_by" | "get_many", [outer, _, inner @ .., _])
            if is(outer, "Option") || is(outer, "Vec") =>
        {
            plain_path(inner)
        }
        _ => None,
    }
}

/// A path without generic arguments.
fn plain_path(tokens: &[TokenTree]) -> Option<Path> {
    Path::parse_mod_style
        .parse2(tokens.iter().cloned().collect())
        .ok()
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
    use quote::quote;
    use syn::parse_quote;

    use super::*;

    fn handler(body: &TokenStream) -> ItemFn {
        parse_quote!(async fn f(event: E, uow: U) { #body })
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
            (quote!(uow.update(&id, |o: &mut Order| o.pay())), "Order"),
            (quote!(uow.update(&id, |o: &mut _| pay(o))), ""),
            (quote!(let o: Order = uow.get(&id).await?;), "Order"),
            (
                quote!(let o: Option<Order> = uow.find(&id).await?;),
                "Order",
            ),
            (quote!(let o: View = uow.get(&id).await?.into();), ""),
            (quote!(let o: Loaded = uow.get(&id).await;), ""),
            (quote!(let mut order = Order::new();), ""),
            (quote! { use a::Order; uow.get::<Order>(&id) }, ""),
            (quote!(#[cfg(a)] uow.get::<Order>(&id);), ""),
            (quote!(skip!(uow.get::<Order>(&id))), ""),
            (quote!(other.uow.get::<Order>()), ""),
            (quote!(let uow = cache(); uow.get::<Order>()), ""),
            (quote!(let (a, uow) = cache(); uow.get::<Order>()), ""),
            (quote!(run(|a, uow, b| uow.get::<Order>())), ""),
            (quote!(help(uow, 1); uow.get::<Order>(&id)), "Order"),
        ] {
            let found = aggregates(&handler(&body), true);
            assert_eq!(quote!(#(#found)*).to_string(), expected, "{body}");
        }
    }
}
