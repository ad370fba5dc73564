use syn::{ItemFn, parse_quote};

use super::*;

fn errors(function: ItemFn) -> Vec<String> {
    let diagnostics = Diagnostics::new();
    let signature = read(&function.sig, false, &RuntimePath::default(), &diagnostics);
    assert_eq!(signature.is_some(), diagnostics.is_empty());
    diagnostics.messages()
}

#[test]
fn valid_signatures() {
    for function in [
        parse_quote! { async fn f(e: Envelope<A>, u: &mut UnitOfWork<'_, Sqlite>) -> Result<(), E> {} },
        parse_quote! { async fn f<DB: Shop>(e: outbox_runtime::Envelope<a::A>, u: &mut UnitOfWork<'_, DB>) -> anyhow::Result<()> {} },
        parse_quote! { async fn f(Envelope { event, .. }: Envelope<A>, _: &mut UnitOfWork<'_, sqlx::Postgres>, State(a): State<A>, State(b): State<Arc<B>>) -> MyResult {} },
        parse_quote! { async fn f(e: &a::A, u: &mut Uow<'_>) -> Result<()> {} },
        parse_quote! { async fn f<DB: Shop>(e: Paid, u: &mut Uow<'_, DB>) -> Outcome<E> {} },
    ] {
        assert_eq!(errors(function), Vec::<String>::new());
    }
}

#[test]
fn all_errors_are_reported() {
    let errors = errors(parse_quote! {
        fn f<'a, T, const N: usize>(e: &mut A, u: UnitOfWork<'_, Sqlite>, s: Limits) -> Result<bool> {}
    });
    for part in [
        "`async fn f`",
        "lifetime parameters are not supported",
        "only one generic parameter",
        "must return `Result<()>`",
        "write `event: Envelope<A>`",
        "write `uow: &mut UnitOfWork<'_, Sqlite>`",
        "write `State(state): State<Limits>`",
    ] {
        assert!(
            errors.iter().any(|error| error.contains(part)),
            "{part}: {errors:#?}"
        );
    }
}

#[test]
fn arguments_in_the_wrong_order() {
    let errors = errors(parse_quote! {
        async fn f(u: &mut UnitOfWork<'_, Sqlite>, e: Envelope<A>) -> Result<(), E> {}
    });
    assert_eq!(errors.len(), 1);
    assert!(errors.concat().starts_with("wrong order of arguments"));
}

#[test]
fn types_are_shown_with_the_usual_spaces() {
    let ty: Type = parse_quote!(Vec<a::B<'_, C>>);
    assert_eq!(text(&ty), "Vec<a::B<'_, C>>");
}
