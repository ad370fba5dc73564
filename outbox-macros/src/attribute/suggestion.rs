//! Finds the key that was probably meant by a misspelled one.

use proc_macro2::{TokenStream, TokenTree};
use strsim::osa_distance;

/// Whether an argument ends with a list of types, as `emits(OrderPaid)` does.
pub(super) fn ends_with_types(argument: &TokenStream) -> bool {
    let last = argument.clone().into_iter().last();
    matches!(last, Some(TokenTree::Group(list)) if list.stream().to_string().starts_with(char::is_uppercase))
}

/// The names of which `typed` can be the opposite, such as `grouped` for `ungrouped`.
pub(super) fn negated(typed: &str) -> impl Iterator<Item = &str> {
    let prefixes = ["un", "no_", "not_", "non_", "without_", "disable_"];
    prefixes
        .into_iter()
        .filter_map(move |prefix| typed.strip_prefix(prefix))
}

/// The most similar of `names`, if it is similar enough to be a typing error.
pub(crate) fn closest<'a>(typed: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let typed = typed.to_lowercase();
    names
        .filter(|name| is_typing_error(&typed, name))
        .min_by_key(|name| osa_distance(&typed, name))
}

/// Compares word by word, because another word or a prefix can reverse the meaning: `with_tenant`, `ungrouped`.
fn is_typing_error(typed: &str, name: &str) -> bool {
    let is_near = |typed: &str, word: &str, limit| {
        typed.chars().next() == word.chars().next() && osa_distance(typed, word) <= limit
    };
    let mut pairs = typed.split('_').zip(name.split('_'));
    is_near(&typed.replace('_', ""), &name.replace('_', ""), 1)
        || typed.split('_').count() == name.split('_').count()
            && pairs.all(|(typed, word)| is_near(typed, word, (typed.len() / 3).clamp(1, 2)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_with_another_meaning_is_not_suggested() {
        for (typed, name) in [
            ("with_start", "without_start"),
            ("ungrouped", "grouped"),
            ("no_timeout", "timeout"),
            ("upcast_to", "upcast_from"),
            ("last_position", "first_position"),
            ("on_known", "on_unknown"),
            ("rate", "crate"),
        ] {
            assert_eq!(closest(typed, [name].into_iter()), None, "{typed}");
        }
    }

    #[test]
    fn each_slip_after_the_first_letter_is_recognised() {
        for name in ["key", "grouped", "on_unknown", "unique_across_tenants"] {
            for index in 1..name.len() {
                let (head, letter, tail) =
                    (&name[..index], &name[index..=index], &name[index + 1..]);
                for slip in ["", "x", &letter.repeat(2), &letter.to_uppercase()] {
                    let typed = format!("{head}{slip}{tail}");
                    assert_eq!(closest(&typed, [name].into_iter()), Some(name), "{typed}");
                }
            }
        }
    }

    #[test]
    fn only_near_names_are_suggested() {
        let names = ["version", "name", "key"];
        assert_eq!(closest("vresion", names.into_iter()), Some("version"));
        assert_eq!(closest("kye", names.into_iter()), Some("key"));
        assert_eq!(closest("schema", names.into_iter()), None);
    }
}
