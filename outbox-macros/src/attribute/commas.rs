//! Splits arguments at their commas, and finds missing commas.

use proc_macro2::{TokenStream, TokenTree};
use quote::ToTokens;

use crate::diagnostics::Diagnostics;

use super::Syntax;

/// Splits at the commas, and before each key that directly follows a value.
pub(super) fn split_arguments(
    tokens: TokenStream,
    syntax: &Syntax,
    diagnostics: &Diagnostics,
) -> Vec<TokenStream> {
    let mut arguments = Vec::new();
    for part in split_at_commas(tokens) {
        let mut argument = TokenStream::new();
        let mut can_end = false;
        let mut tokens = part.into_iter().peekable();
        while let Some(token) = tokens.next() {
            if let TokenTree::Ident(key) = &token
                && can_end
                // As in `<Order as crate::Aggregate>::Id`.
                && !matches!(tokens.peek(), Some(TokenTree::Punct(next)) if next.as_char() == ':')
                && syntax.example(&key.to_string()).is_some()
            {
                report_missing_comma(key, diagnostics);
                arguments.push(std::mem::take(&mut argument));
            }
            can_end = match &token {
                TokenTree::Punct(punct) => punct.as_char() == '>',
                _ => true,
            };
            argument.extend([token]);
        }
        arguments.push(argument);
    }
    arguments
}

pub(super) fn report_missing_comma(next: &impl ToTokens, diagnostics: &Diagnostics) {
    let name = next.to_token_stream().to_string().replace(' ', "");
    diagnostics.error(next, format!("missing comma before `{name}`; add `,`"));
}

pub(crate) fn split_at_commas(tokens: TokenStream) -> Vec<TokenStream> {
    let mut parts = vec![TokenStream::new()];
    for token in tokens {
        match (&token, parts.last_mut()) {
            (TokenTree::Punct(punct), _) if punct.as_char() == ',' => {
                parts.push(TokenStream::new());
            }
            (_, Some(part)) => part.extend([token]),
            (_, None) => {}
        }
    }
    parts.retain(|part| !part.is_empty());
    parts
}
