//! Finds common patterns in the body of a method. It has no type information, and ignores all other code.

use std::collections::BTreeMap;

use proc_macro2::{TokenStream, TokenTree};
use syn::parse::{ParseStream, Parser};
use syn::punctuated::Punctuated;
use syn::{Block, Expr, Ident, Pat, Path, Stmt, Token, Type};

use crate::item::unraw;

/// Whether the block certainly ends without a value. Other calls than those of the context could diverge.
pub(super) fn has_no_value(block: &Block, context: Option<&Ident>) -> bool {
    match block.stmts.last() {
        None | Some(Stmt::Expr(Expr::Assign(_) | Expr::Binary(_), Some(_))) => true,
        Some(Stmt::Expr(Expr::MethodCall(call), Some(_))) => {
            context.is_some() && variable(&call.receiver) == context
        }
        Some(_) => false,
    }
}

/// Each `NAME` in `context.schedule(Self::NAME, ..)` and `context.cancel(Self::NAME)`.
pub(super) fn used_timeouts(body: TokenStream, context: &Ident) -> Vec<Ident> {
    let mut found = Vec::new();
    let tokens: Vec<TokenTree> = body.into_iter().collect();
    let mut rest = tokens.as_slice();
    while let [token, after @ ..] = rest {
        match token {
            TokenTree::Group(group) => found.extend(used_timeouts(group.stream(), context)),
            TokenTree::Ident(receiver) if receiver == context => {
                let arguments = call(after, &["schedule", "cancel"]);
                found.extend(arguments.first().and_then(associated_item));
            }
            _ => {}
        }
        rest = after;
    }
    found
}

/// The type names of the arguments of each `.raise_with_undo(..)`.
pub(super) fn undos(body: TokenStream) -> Vec<(String, String)> {
    undos_in_scope(body, Locals::new())
}

/// The type name of each local variable, if it is known.
type Locals = BTreeMap<Ident, Option<String>>;

fn undos_in_scope(body: TokenStream, mut locals: Locals) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let tokens: Vec<TokenTree> = body.into_iter().collect();
    let mut rest = tokens.as_slice();
    while let [token, after @ ..] = rest {
        if let TokenTree::Group(group) = token {
            found.extend(undos_in_scope(group.stream(), locals.clone()));
        } else if let Some((name, type_name)) = binding(rest, &locals) {
            locals.insert(name, type_name);
        } else if let [request, undo] = call(rest, &["raise_with_undo"]).as_slice() {
            found.extend(type_name(request, &locals).zip(type_name(undo, &locals)));
        }
        rest = after;
    }
    found
}

/// The arguments, if the tokens begin with `.method(..)`.
fn call(tokens: &[TokenTree], methods: &[&str]) -> Vec<Expr> {
    match tokens {
        [
            TokenTree::Punct(dot),
            TokenTree::Ident(name),
            TokenTree::Group(arguments),
            ..,
        ] if dot.as_char() == '.' && methods.iter().any(|method| name == method) => {
            let parsed = Punctuated::<Expr, Token![,]>::parse_terminated.parse2(arguments.stream());
            parsed.into_iter().flatten().collect()
        }
        _ => Vec::new(),
    }
}

/// The variable and its type name, if the tokens begin with `let name = value;` or `let name: Type = value;`.
fn binding(tokens: &[TokenTree], locals: &Locals) -> Option<(Ident, Option<String>)> {
    if !matches!(tokens.first(), Some(TokenTree::Ident(keyword)) if keyword == "let") {
        return None;
    }
    let split = |input: ParseStream<'_>| Ok((input.parse()?, input.parse::<TokenStream>()?));
    let Ok((Stmt::Local(local), _)) = split.parse2(tokens.iter().cloned().collect()) else {
        return None;
    };
    let (pattern, declared) = match local.pat {
        Pat::Type(typed) => (*typed.pat, Some(*typed.ty)),
        other => (other, None),
    };
    let Pat::Ident(pattern) = pattern else {
        return None;
    };
    let of_value = local.init.and_then(|init| type_name(&init.expr, locals));
    let name = match declared {
        Some(Type::Path(declared)) => type_in(&declared.path).map(|declared| {
            let variant = of_value.filter(|name| name.starts_with(&format!("{declared}::")));
            variant.unwrap_or(declared)
        }),
        _ => of_value,
    };
    Some((pattern.ident, name))
}

fn type_name(value: &Expr, locals: &Locals) -> Option<String> {
    if let Some(local) = variable(value).and_then(|name| locals.get(name)) {
        return local.clone();
    }
    match value {
        Expr::Struct(literal) => type_in(&literal.path),
        Expr::Path(path) => type_in(&path.path),
        Expr::Call(call) => type_name(&call.func, locals),
        Expr::MethodCall(call) if call.method == "clone" => type_name(&call.receiver, locals),
        _ => None,
    }
}

/// The `A` in `events::A` and `A::new`, and the `A::Variant` in `events::A::Variant`.
fn type_in(path: &Path) -> Option<String> {
    let names = path.segments.iter().map(|segment| unraw(&segment.ident));
    let names = Vec::from_iter(names.filter(|name| name.starts_with(char::is_uppercase)));
    let first = names.first()?;
    (first != "Self" && first != "Default").then(|| names.join("::"))
}

fn variable(expression: &Expr) -> Option<&Ident> {
    match expression {
        Expr::Path(path) => path.path.get_ident(),
        _ => None,
    }
}

/// The `NAME` in `Self::NAME`.
fn associated_item(expression: &Expr) -> Option<Ident> {
    let Expr::Path(path) = expression else {
        return None;
    };
    match Vec::from_iter(&path.path.segments).as_slice() {
        [owner, item] if owner.ident == "Self" => Some(item.ident.clone()),
        _ => None,
    }
}
