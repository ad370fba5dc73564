//! Refuses a time with an offset in a key or an id. Only rustc knows the types, so the check is a constant.

use proc_macro2::{Span, TokenStream};
use quote::{ToTokens, quote, quote_spanned};
use syn::LitStr;

use crate::item::error_span;
use crate::runtime_path::RuntimePath;

use super::Template;

/// The check of each placeholder. `has_offset` gives its condition, or `None` if it is no field of the user.
pub(crate) fn refuse_offsets(
    template: &Template,
    literal: &LitStr,
    has_offset: impl Fn(&[String]) -> Option<TokenStream>,
) -> TokenStream {
    let check = |path: &[String]| {
        let subject = format!("`{{{}}}`", path.join("."));
        Some(refuse(
            &subject,
            "beside `key`",
            literal.span(),
            &has_offset(path)?,
        ))
    };
    template.placeholders().filter_map(check).collect()
}

/// The check of the id of an aggregate or a saga. `span` is that of its type.
pub(crate) fn refuse_offset_in_id(
    id: &TokenStream,
    span: Span,
    runtime: &RuntimePath,
) -> TokenStream {
    let condition = quote!(#runtime::has_offset!(#id, __id => __id));
    refuse(
        "this id",
        "to the attribute of this struct",
        span,
        &condition,
    )
}

/// `place` is where the remedy belongs.
fn refuse(subject: &str, place: &str, span: Span, condition: &impl ToTokens) -> TokenStream {
    let message = format!(
        "{subject} has a time with an offset, so the same instant can give different keys; if keys are already \
         stored, add `offset_in_key` {place}, which keeps them, and give each instant \
         the same offset. Otherwise, use a time in UTC: chrono's `DateTime<Utc>`, time's `UtcDateTime` or jiff's \
         `Timestamp`"
    );
    quote_spanned!(error_span(span)=> const _: () = ::core::assert!(!(#condition), "{}", #message);)
}
