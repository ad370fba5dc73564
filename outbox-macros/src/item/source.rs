//! Reads from the source file what a macro does not receive: the derives above it, and the imports around it.
//!
//! It serves to avoid duplicate implementations, and to find attributes that nothing reads. If anything is uncertain,
//! there is no answer, and rustc reports the mistake. `docs/decisions/duplicate-derives.md` has the reasons.

use proc_macro2::{Span, TokenStream, TokenTree};
use syn::parse::Parser;
use syn::{Attribute, Path, UseTree};

use crate::attribute::paths;

use super::lists;

/// Marks a position in a file, because tokens that are parsed from text have no positions.
const MARKER: &str = "__outbox_position";

/// Attributes that can't remove a derive or replace the item.
const INERT: &str = "derive doc serde schemars sqlx cfg allow expect warn deny deprecated must_use non_exhaustive repr";

pub(super) fn is_inert(attribute: &Attribute) -> bool {
    INERT.split(' ').any(|name| attribute.path().is_ident(name))
}

/// The text of a file, split at a token.
pub(crate) struct Source {
    before: String,
    after: String,
}

impl Source {
    /// `None` if the token is not in a file.
    pub(crate) fn at(span: Span) -> Option<Self> {
        // This `unwrap` converts to the compiler's span.
        let span = proc_macro::is_available().then(|| span.unwrap())?;
        let mut before = std::fs::read_to_string(span.local_file()?).ok()?;
        let lines = before.split_inclusive('\n');
        let line: usize = lines.take(span.line().checked_sub(1)?).map(str::len).sum();
        let mut characters = before.get(line..)?.char_indices();
        let (column, _) = characters.nth(span.column().checked_sub(1)?)?;
        let after = before.split_off(line + column);
        let is_current = after.starts_with(span.source_text()?.lines().next()?);
        is_current.then_some(Self { before, after })
    }

    /// Whether the lines since the previous item contain `text`. It saves parsing the file for each item.
    pub(crate) fn is_preceded_by(&self, text: &str) -> bool {
        let lines = self.before.lines().rev().map(str::trim);
        lines
            .filter(|line| !line.starts_with("//"))
            .take_while(|line| !line.ends_with([';', '}']))
            .any(|line| line.contains(text))
    }

    /// Whether the file may implement a trait whose name contains `part` for the type, also in a `macro_rules!`.
    pub(crate) fn may_implement(&self, part: &str, ty: &str) -> bool {
        let lines = self.before.lines().chain(self.after.lines());
        let code = lines.filter(|line| !line.trim_start().starts_with("//"));
        let words = Vec::from_iter(code.flat_map(str::split_whitespace));
        words.array_windows().any(|[name, keyword, target]| {
            let is_type = target.starts_with('$') || target.split([':', '{']).any(|one| one == ty);
            name.contains(part) && *keyword == "for" && is_type
        })
    }

    /// `None` inside another macro, which can move the token.
    pub(crate) fn scopes(&self) -> Option<Scopes> {
        let text = format!("{} {MARKER} {}", self.before, self.after);
        find(text.parse().ok()?, true).map(Scopes)
    }
}

/// The blocks and modules around a token, from the innermost to the file.
#[derive(Default)]
pub(crate) struct Scopes(Vec<Scope>);

struct Scope {
    tokens: Vec<TokenTree>,
    is_module: bool,
}

impl Scopes {
    /// The derives in the attributes directly above the token.
    pub(crate) fn derives_above(&self) -> Option<Vec<Path>> {
        let tokens = &self.0.first()?.tokens;
        let before = tokens.split(|token| is(token, MARKER)).next()?;
        let mut attributes = Vec::new();
        for pair in before.rchunks_exact(2) {
            match Attribute::parse_outer.parse2(pair.iter().cloned().collect()) {
                Ok(attribute) => attributes.extend(attribute),
                Err(_) => break,
            }
        }
        let derives = lists(&attributes, "derive").flat_map(paths);
        attributes.iter().all(is_inert).then(|| derives.collect())
    }

    /// The path with its first name replaced by its import, such as `serde::Serialize` for `Serialize`.
    pub(crate) fn resolve(&self, path: &Path) -> String {
        let mut names: Vec<_> = path.segments.iter().map(|s| s.ident.to_string()).collect();
        if path.leading_colon.is_none()
            && let Some(first) = names.first_mut()
            && let Some(import) = self.import(first)
        {
            *first = import;
        }
        names.join("::")
    }

    fn import(&self, name: &str) -> Option<String> {
        let mut scopes = self.0.iter();
        let mut scope = scopes.next()?;
        loop {
            let imports = scope.imports();
            let named = |name: &str| -> Vec<&str> {
                let imports = imports.iter().filter(|(local, _)| local == name);
                imports.map(|(_, path)| path.as_str()).collect()
            };
            match named(name).as_slice() {
                [] => {}
                [path] => return Some((*path).to_owned()),
                // `cfg` selects one of them.
                _ => return None,
            }
            let globs = named("*");
            scope = match scope.is_module {
                true if globs.contains(&"super::") => scopes.find(|scope| scope.is_module)?,
                false if globs.is_empty() => scopes.next()?,
                _ => return None,
            };
        }
    }
}

impl Scope {
    /// Each imported name with its path. The name of a glob is `*`.
    fn imports(&self) -> Vec<(String, String)> {
        let mut imports = Vec::new();
        for rest in self.tokens.split(|token| is(token, "use")).skip(1) {
            let tree = rest.iter().skip_while(|token| is(token, ":"));
            let tree = tree.take_while(|token| !is(token, ";"));
            if let Ok(tree) = syn::parse2(tree.cloned().collect()) {
                flatten(&tree, "", &mut imports);
            }
        }
        imports
    }
}

fn flatten(tree: &UseTree, prefix: &str, imports: &mut Vec<(String, String)>) {
    let mut add =
        |name: &syn::Ident, last| imports.push((name.to_string(), format!("{prefix}{last}")));
    match tree {
        UseTree::Name(name) => add(&name.ident, &name.ident),
        UseTree::Rename(name) => add(&name.rename, &name.ident),
        UseTree::Glob(_) => imports.push(("*".to_owned(), prefix.to_owned())),
        UseTree::Path(path) => flatten(&path.tree, &format!("{prefix}{}::", path.ident), imports),
        UseTree::Group(group) => {
            for tree in &group.items {
                flatten(tree, prefix, imports);
            }
        }
    }
}

/// The scopes around the marker.
fn find(tokens: TokenStream, is_module: bool) -> Option<Vec<Scope>> {
    let tokens: Vec<_> = tokens.into_iter().collect();
    let mut scopes = tokens.iter().enumerate().find_map(|(index, token)| {
        let TokenTree::Group(group) = token else {
            return is(token, MARKER).then(Vec::new);
        };
        let follows = |distance, text| {
            let token = index.checked_sub(distance).and_then(|at| tokens.get(at));
            token.is_some_and(|token| is(token, text))
        };
        let is_macro = follows(1, "!") && !follows(2, "typed_id") || follows(3, "macro_rules");
        (!is_macro).then(|| find(group.stream(), follows(2, "mod")))?
    })?;
    scopes.push(Scope { tokens, is_module });
    Some(scopes)
}

fn is(token: &TokenTree, text: &str) -> bool {
    match token {
        TokenTree::Ident(ident) => ident == text,
        TokenTree::Punct(punct) => text.starts_with(punct.as_char()),
        TokenTree::Group(_) | TokenTree::Literal(_) => false,
    }
}
