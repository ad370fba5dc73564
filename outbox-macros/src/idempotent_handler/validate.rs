//! Checks a handler and reports errors.

use quote::ToTokens;
use syn::{Item, LitStr};

use crate::diagnostics::Diagnostics;
use crate::item::{check_consumer, head, kind, unraw};
use crate::template::read_for_message;

use super::attr::HandlerAttribute;
use super::model::Handler;
use super::signature;

pub(super) fn validate(
    item: &Item,
    attribute: &HandlerAttribute,
    diagnostics: &Diagnostics,
) -> Option<Handler> {
    for consumer in attribute.consumer.iter().chain(&attribute.renamed_from) {
        check_consumer(consumer, diagnostics);
    }
    let template = attribute.key.as_ref().map(|literal| {
        (
            literal.clone(),
            read_for_message(literal, "{message_id}", diagnostics),
        )
    });
    let Item::Fn(function) = item else {
        diagnostics.error(
            head(item),
            format!(
                "`#[idempotent_handler]` needs an `async fn`, got {}",
                kind(item)
            ),
        );
        return None;
    };
    let name = &function.sig.ident;
    if attribute.is_key_missing {
        diagnostics.error(
            name,
            "missing idempotency key; write `#[idempotent_handler(key = \"{message_id}\")]`, or a \
             business key such as `key = \"{event.order_id}:reserve\"`",
        );
    }
    let signature = signature::read(
        &function.sig,
        attribute.after.is_some(),
        &attribute.runtime,
        diagnostics,
    );
    if attribute.is_after_missing
        && let Some(answer) = signature.as_ref().and_then(|read| read.answer.as_ref())
    {
        diagnostics.error(answer, "an answer needs an external call; add its function to the attribute, such as `after = charge`");
    }
    let takes_batch = signature.as_ref().is_some_and(|read| read.takes_batch);
    match (&attribute.grouped, takes_batch) {
        (Some(grouped), true) => diagnostics.error(
            grouped,
            "a slice is a group already; remove `grouped`, or take one `Envelope`",
        ),
        (Some(_), false) => check_batch(attribute, "remove `grouped`", diagnostics),
        (None, true) => check_batch(
            attribute,
            "take one `Envelope` instead of a slice",
            diagnostics,
        ),
        (None, false) => {}
    }
    let consumer = attribute.consumer.as_ref();
    let consumer = consumer.map_or_else(|| unraw(name), LitStr::value);
    let mut former_names = attribute.renamed_from.iter();
    if let Some(same) = former_names.find(|former| former.value() == consumer) {
        diagnostics.error(
            same,
            "`renamed_from` takes a former name of the consumer; write the new name in `consumer = \"...\"`",
        );
    }
    let (literal, template) = template?;
    if let Some(check) = &attribute.check {
        check.validate_key(&literal, &template, diagnostics);
    }
    Some(Handler {
        ident: name.clone(),
        consumer,
        renamed_from: attribute.renamed_from.clone(),
        start: attribute.start.clone(),
        is_key_shared: attribute.is_key_shared,
        allows_offset: attribute.allows_offset,
        is_unique_across_tenants: attribute.is_unique_across_tenants,
        needs_tenant: attribute.needs_tenant,
        is_grouped: attribute.grouped.is_some(),
        is_empty: attribute.is_empty,
        literal,
        template,
        versions: attribute.versions.clone(),
        timeout: attribute.timeout,
        is_timeout_set: attribute.is_timeout_set,
        retry: attribute.retry,
        after: attribute.after.clone(),
        failure_event: attribute.failure_event.clone(),
        check: attribute.check.clone(),
        signature: signature?,
    })
}

/// Reports an argument that applies to one message at a time.
fn check_batch(attribute: &HandlerAttribute, remedy: &str, diagnostics: &Diagnostics) {
    let (tokens, name) = match (&attribute.after, &attribute.check) {
        (Some(after), None) => (after.to_token_stream(), "after".to_owned()),
        (None, Some(check)) => (check.key.to_token_stream(), check.key.to_string()),
        // Both together have their own error.
        _ => return,
    };
    diagnostics.error(
        tokens,
        format!("`{name}` needs a handler of single messages; remove it, or {remedy}"),
    );
}
