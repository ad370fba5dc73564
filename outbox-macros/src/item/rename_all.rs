//! `rename_all = "..."`. The runtime applies it to columns, because only it knows their prefixes.

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;

use super::snake_case;

const RULES: [&str; 8] = [
    "lowercase",
    "UPPERCASE",
    "PascalCase",
    "camelCase",
    "snake_case",
    "SCREAMING_SNAKE_CASE",
    "kebab-case",
    "SCREAMING-KEBAB-CASE",
];

/// The rule, or an empty text.
pub(crate) fn read_rule(arguments: &Arguments, diagnostics: &Diagnostics) -> String {
    let Some(literal) = arguments
        .get("rename_all")
        .and_then(|argument| argument.string(diagnostics))
    else {
        return String::new();
    };
    let rule = literal.value();
    if !RULES.contains(&&*rule) {
        diagnostics.error(
            literal,
            format!(
                "unknown rule {rule:?}; write one of \"{}\"",
                RULES.join("\", \"")
            ),
        );
    }
    rule
}

/// Applies a rule to the name of a variant.
pub(crate) fn label(rule: &str, variant: &str) -> String {
    let words = match rule {
        "lowercase" => return variant.to_ascii_lowercase(),
        "UPPERCASE" => return variant.to_ascii_uppercase(),
        "camelCase" => {
            return variant
                .chars()
                .take(1)
                .flat_map(char::to_lowercase)
                .chain(variant.chars().skip(1))
                .collect();
        }
        "snake_case" | "SCREAMING_SNAKE_CASE" => snake_case(variant),
        "kebab-case" | "SCREAMING-KEBAB-CASE" => snake_case(variant).replace('_', "-"),
        _ => return variant.to_owned(),
    };
    if rule.starts_with("SCREAMING") {
        words.to_ascii_uppercase()
    } else {
        words
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_rule_has_its_label() {
        let labels = RULES.map(|rule| label(rule, "OnHold")).join(" ");
        assert_eq!(
            labels,
            "onhold ONHOLD OnHold onHold on_hold ON_HOLD on-hold ON-HOLD"
        );
    }
}
