//! `#[domain_event]`.

mod attr;
mod expand;
mod fields;
mod model;
mod stored_enum;
mod transparent;
mod validate;

use proc_macro2::TokenStream;
use quote::quote;
use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::item::EnumAttribute;
use crate::{fallback, output};

use self::attr::EventAttribute;

pub(crate) fn domain_event(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    let mut item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let attribute = EventAttribute::read(arguments, &diagnostics);
    let on_enum = EnumAttribute {
        name: "domain_event",
        derives_serde: !attribute.is_transparent && !attribute.custom_serde,
        remedy: match attribute.is_transparent {
            true => "remove it, because only the event that the variant wraps is stored",
            false => "remove it, because `Serialize` alone decides how the event is stored",
        },
    };
    on_enum.check_variants(&mut item, &diagnostics);
    if attribute.is_transparent {
        return transparent::generate(item, &attribute.runtime, diagnostics);
    }
    stored_enum::check_variants(&item, &diagnostics);
    let derives = attribute.derives(&item);
    fields::check(&mut item, derives.adds_both(), &diagnostics);
    let derives = derives.attributes(&attribute.runtime);
    let model = validate::validate(&item, &attribute, &diagnostics);
    output::assemble(
        quote!(#derives #item),
        model,
        diagnostics,
        |event| expand::expand(event, &item, &attribute.runtime),
        || fallback::domain_event(&item, &attribute.runtime),
    )
}
