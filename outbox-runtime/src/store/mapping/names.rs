//! The names of columns, with prefixes and `rename_all`.

use std::collections::BTreeMap;

use super::value_object::ValueObject;

/// The columns of a struct's fields.
#[derive(Debug, Default)]
pub struct ColumnNames {
    /// Empty for a value object.
    pub(crate) ids: Vec<String>,
    pub(crate) written: Vec<String>,
    pub(crate) read_only: Vec<String>,
    /// The written columns that must accept `NULL`: those of an optional value object, or of only some variants.
    pub(crate) optional: Vec<String>,
    /// The written columns of enums with data. Each has the variants of its innermost enum.
    pub(crate) variants: BTreeMap<String, Variants>,
    /// The value of the innermost `rename_all`, or empty.
    rule: &'static str,
    /// The column of the embedded field whose columns are being added.
    of_field: Option<String>,
}

/// Which variants of an enum need one of its fields, for the service description.
#[derive(Debug, Clone)]
pub struct Variants {
    /// The column of the label.
    pub label_column: Option<String>,
    /// Each label, and whether its variant has the field without an `Option`.
    pub labels: &'static [(&'static str, bool)],
    /// Whether the field is a value object, whose own fields can be optional.
    pub is_embedded: bool,
}

/// What a column is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColumnRole {
    /// It is the id, or a part of it.
    Id,
    /// It is loaded and written.
    Written,
    /// It is only loaded.
    ReadOnly,
}

impl ColumnNames {
    /// Returns the columns that `add` adds, with this value of `rename_all`.
    pub fn collect(rule: &'static str, add: fn(&mut Self)) -> Self {
        let mut names = Self {
            rule,
            ..Self::default()
        };
        add(&mut names);
        names
    }

    /// Applies another value of `rename_all` to the columns that `add` adds.
    pub fn with_rule(&mut self, rule: &'static str, add: impl FnOnce(&mut Self)) {
        let outer = std::mem::replace(&mut self.rule, rule);
        add(self);
        self.rule = outer;
    }

    /// Notes that the columns that `add` adds must accept `NULL`.
    pub fn with_nulls(&mut self, add: impl FnOnce(&mut Self)) {
        let before = self.written.len();
        add(self);
        self.optional.extend_from_slice(&self.written[before..]);
    }

    /// Notes which variants need the columns that `add` adds, except those that `add` makes optional.
    pub fn with_variants(&mut self, variants: &Variants, add: impl FnOnce(&mut Self)) {
        let (before, optional) = (self.written.len(), self.optional.len());
        add(self);
        for name in &self.written[before..] {
            if !self.optional[optional..].contains(name) && !self.variants.contains_key(name) {
                self.variants.insert(name.clone(), variants.clone());
            }
        }
    }

    /// The written column that was added last.
    pub fn last_written(&self) -> Option<String> {
        self.written.last().cloned()
    }

    /// Adds a column that is named after its field.
    pub fn add(&mut self, role: ColumnRole, prefix: &str, name: &str) {
        self.push(role, self.full_name(prefix, name, false));
    }

    /// Adds a column whose name is set with `column`.
    pub fn add_explicit(&mut self, role: ColumnRole, prefix: &str, name: &str) {
        self.push(role, self.full_name(prefix, name, true));
    }

    /// Sets the column for [`add_own`](Self::add_own).
    pub fn enter_field(&mut self, prefix: &str, name: &str, is_explicit: bool) {
        self.of_field = Some(self.full_name(prefix, name, is_explicit));
    }

    /// Adds the column for an enum's label or a newtype. A child has no field, so it gets the name of its type.
    pub fn add_own(&mut self, role: ColumnRole, type_name: &str) {
        let name = self.of_field.take();
        self.push(role, name.unwrap_or_else(|| type_name.to_owned()));
    }

    /// Adds the column with this index of the composite id `V`.
    pub fn add_id_part<V: ValueObject>(&mut self, prefix: &str, index: usize) {
        V::add_columns(self, ColumnRole::Id, prefix);
        self.written.extend(self.ids.drain(..).nth(index));
    }

    /// A prefix with a capital letter, such as `Address_`, already has the spelling of the table.
    fn full_name(&self, prefix: &str, name: &str, is_explicit: bool) -> String {
        match prefix.is_empty() || prefix.contains(char::is_uppercase) {
            true if is_explicit => format!("{prefix}{name}"),
            true => format!("{prefix}{}", renamed(self.rule, name)),
            false => renamed(self.rule, &format!("{prefix}{name}")),
        }
    }

    fn push(&mut self, role: ColumnRole, name: String) {
        match role {
            ColumnRole::Id => self.ids.push(name),
            ColumnRole::Written => self.written.push(name),
            ColumnRole::ReadOnly => self.read_only.push(name),
        }
    }

    /// The columns that an insert writes.
    pub(crate) fn inserted(&self) -> impl Iterator<Item = &str> {
        self.ids.iter().chain(&self.written).map(String::as_str)
    }

    /// All columns, in the order in which they are loaded.
    pub(crate) fn all(&self) -> impl Iterator<Item = &str> {
        let read_only = self.read_only.iter().map(String::as_str);
        self.inserted().chain(read_only)
    }
}

/// Applies a value of `rename_all` to a name in snake case, as serde does for a field.
pub fn renamed(rule: &str, name: &str) -> String {
    let join_word = |(index, word): (usize, &str)| {
        let mut word = word.to_owned();
        if let Some(first) = word
            .get_mut(..1)
            .filter(|_| index > 0 || rule == "PascalCase")
        {
            first.make_ascii_uppercase();
        }
        word
    };
    match rule {
        "UPPERCASE" | "SCREAMING_SNAKE_CASE" => name.to_ascii_uppercase(),
        "kebab-case" => name.replace('_', "-"),
        "SCREAMING-KEBAB-CASE" => name.to_ascii_uppercase().replace('_', "-"),
        "PascalCase" | "camelCase" => name
            .trim_start_matches('_')
            .split('_')
            .enumerate()
            .map(join_word)
            .collect(),
        _ => name.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn each_rule_gives_the_names_of_serde() {
        macro_rules! compare {
            ($($rule:tt)*) => {$({
                #[derive(Default, serde::Serialize)]
                #[serde(rename_all = $rule)]
                struct Fields { id: (), ship_to_line_2: (), _old_: (), für_ärzte: () }
                let json = serde_json::to_value(Fields::default()).unwrap();
                for name in ["id", "ship_to_line_2", "_old_", "für_ärzte"] {
                    assert!(json.get(super::renamed($rule, name)).is_some(), "{name} {json}");
                }
            })*};
        }
        compare!("lowercase" "UPPERCASE" "PascalCase" "camelCase" "snake_case");
        compare!("SCREAMING_SNAKE_CASE" "kebab-case" "SCREAMING-KEBAB-CASE");
    }
}
