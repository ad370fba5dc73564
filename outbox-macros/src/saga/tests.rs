use std::collections::BTreeSet;

use quote::quote;

use super::{body, saga};

const ARGUMENTS: &str = r#"consumer = "a", correlate = id"#;

fn expansion(arguments: &str, item: &str) -> String {
    saga(arguments.parse().unwrap(), item.parse().unwrap()).to_string()
}

/// An `impl` with a start method and `methods`. `CTX` stands for the context argument.
fn with_start(methods: &str) -> String {
    format!("impl S {{ fn start(_: &A, CTX) -> Self {{ Self }} {methods} }}")
        .replace("CTX", "saga: &mut SagaContext<Self>")
}

/// Stubs repeat the first error, which rustc reports once.
fn assert_one_error(arguments: &str, item: &str, expected: &str) {
    let text = expansion(arguments, item);
    let calls = text.split("compile_error ! { \"").skip(1);
    let errors: BTreeSet<_> = calls.filter_map(|call| call.split("\" }").next()).collect();
    assert_eq!(errors.len(), 1, "{item}: {errors:?}");
    assert!(errors.first().unwrap().contains(expected), "{errors:?}");
}

#[test]
fn a_mistake_in_the_state_is_one_error() {
    for (item, expected) in [
        ("struct S(i64);", "got a tuple struct"),
        ("enum S {}", "got an enum"),
        ("struct S<T> { a: T }", "generic parameters"),
        ("struct S { #[serde(flatten)] a: A }", "unknown fields"),
        ("struct S { #[serde(skip)] a: A }", "loses the field"),
    ] {
        assert_one_error("id = i64", item, expected);
    }
    assert_one_error("id = i64, upcast_from = A", "struct S;", "no older version");
    assert_one_error("id = i64, correlate = id", "struct S;", "on the `impl`");
}

#[test]
fn a_mistake_in_the_arguments_is_one_error() {
    for (arguments, expected) in [
        ("correlate = id", "missing consumer name"),
        (r#"consumer = "@a", correlate = id"#, "remove the `@`"),
        (r#"consumer = "a""#, "missing correlation"),
        (r#"consumer = "a", corelate = id"#, "did you mean"),
        (
            r#"consumer = "a", correlate = id, without_start = drop"#,
            "only `ignore`",
        ),
        (
            r#"consumer = "a", correlate = id, wait_for_start = "1m""#,
            "requires `without_start",
        ),
    ] {
        assert_one_error(arguments, &with_start(""), expected);
    }
    assert_one_error(ARGUMENTS, "impl T for S {}", "without a trait");
}

#[test]
fn a_mistake_in_a_method_is_one_error() {
    for (method, expected) in [
        ("fn f(&self) -> i64", "move it to an `impl`"),
        ("fn f(self, _: &B, CTX) -> Next", "write `&mut self`"),
        ("fn f(&self, _: B, CTX) -> Next", "shared reference"),
        ("fn f(&self, _: &B, CTX) -> Self", "has no `self`"),
        (
            "async fn f<DB>(&self, _: &B, _: &mut UnitOfWork<DB>) -> Result<()>",
            "remove `async` and",
        ),
        ("fn f(_: &B, CTX) -> Next", "add `&mut self`"),
        ("#[cfg(test)] fn f(_: &B, CTX) -> S", "whole `impl`"),
        ("#[correlate] fn f(_: &B, CTX) -> S", "an expression"),
        (
            "#[after_end] fn f(&self, _: &A, CTX) -> Next",
            "remove the return type",
        ),
        (
            r#"#[timeout(renamed_from = "f")] fn f(&self, CTX) -> Next"#,
            "duplicate timeout name",
        ),
        (
            r#"#[timeout(renamed_from = "OLD")] fn f(&self, CTX) -> Next"#,
            "name of the method",
        ),
    ] {
        let item = with_start(&format!("{method} {{ value }}"));
        assert_one_error(ARGUMENTS, &item, expected);
    }
}

#[test]
fn one_correlate_attribute_applies_to_both_methods_of_an_event() {
    let item = with_start("#[after_end] #[correlate(event.a)] fn late(&self, _: &A, CTX) {}");
    let text = expansion(r#"consumer = "a""#, &item);
    assert!(!text.contains("compile_error"), "{text}");
}

#[test]
fn compensations_are_found_in_literals_constructors_and_variables() {
    let found = body::undos(quote! {
        saga.raise_with_undo(A { id }, events::B::new(1, 2));
        let undo = D { id };
        if is_needed {
            saga.raise_with_undo(C::Variant, undo);
        }
        let undo = unknown();
        saga.raise_with_undo(E, undo);
        saga.raise_with_undo(F, Self::undo());
        let request = G { id };
        let undo: events::H = self.undo();
        saga.raise_with_undo(request.clone(), undo);
    });
    let expected = [("A", "B"), ("C::Variant", "D"), ("G", "H")];
    assert_eq!(
        found,
        expected.map(|(one, other)| (one.into(), other.into()))
    );
}
