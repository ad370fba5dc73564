//! The generated code around an external call.

use proc_macro2::{Literal, Span, TokenStream};
use quote::{format_ident, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{ExprPath, Type};

use crate::item::function::text;
use crate::item::{error_span, of_events, probe, unraw};
use crate::output::{describe, duration, option, register, required_states, state_argument};
use crate::runtime_path::RuntimePath;

use super::model::{ExternalCall, OnUnknown};

/// Generates a type with the function's name, to which a handler's `after` refers.
pub(super) fn expand(call: &ExternalCall, runtime: &RuntimePath) -> TokenStream {
    let ExternalCall {
        visibility,
        ident,
        name,
        event,
        answer,
        ..
    } = call;
    let is_job = call.is_job;
    let timeout = duration(call.timeout);
    let concurrency = Literal::u32_unsuffixed(call.concurrency);
    let spacing = option(call.spacing);
    let queue = call.queue.expand(is_job, event, runtime);
    let retry = option(call.retry.map(|retry| retry.expand(runtime)));
    let job = matches!(call.on_unknown, OnUnknown::Repeat).then(|| declare_job(call, runtime));
    let states = required_states(&call.states, runtime);
    let send = request(call, ident.span(), runtime, |arguments| match is_job {
        true => run_job(&quote!(#ident(#arguments).await), ident.span(), runtime),
        false => quote!(__CODEC.found(#ident(#arguments).await)),
    });
    let on_unknown = match &call.on_unknown {
        OnUnknown::Retry(within) => {
            let within = duration(*within);
            quote!(Retry(#within))
        }
        OnUnknown::Ask(function) => {
            let ask = ask(call, function, runtime);
            quote!(Ask(#ask))
        }
        OnUnknown::Repeat => quote!(Repeat),
        OnUnknown::Operator => quote!(Operator),
    };
    let rust_name = unraw(ident);
    let function = quote!(::core::concat!(::core::module_path!(), "::", #rust_name));
    let declaration = call
        .needs_handler
        .then(|| declaration(call, &function, runtime));
    let facts = describe(
        runtime,
        &rust_name,
        |path| quote!(CallFacts { path: #path, answer: __CODEC.trace }),
    );
    quote! {
        #declaration

        #[doc(hidden)]
        #[allow(non_camel_case_types)]
        #[derive(::core::fmt::Debug, ::core::clone::Clone, ::core::marker::Copy, ::core::cmp::PartialEq, ::core::cmp::Eq, ::core::hash::Hash)]
        #visibility enum #ident {}

        const _: () = {
            const __CODEC: #runtime::AnswerCodec<#answer> = <#answer as #runtime::StorableAnswer>::CODEC;
            #states
            #facts
            #job

            impl #runtime::Returns<#answer> for #ident {
                const CODEC: #runtime::AnswerCodec<#answer> = __CODEC;
            }

            impl #runtime::CallFor<#event> for #ident {
                const REGISTRATION: &'static #runtime::CallRegistration = &#runtime::CallRegistration {
                    name: #name,
                    function: #function,
                    on_unknown: #runtime::OnUnknown::#on_unknown,
                    is_job: #is_job,
                    timeout: #timeout,
                    retry: #retry,
                    concurrency: #concurrency,
                    spacing: #spacing,
                    #queue
                    send: #send,
                    check_answer: |__json| __CODEC.check(__json),
                    trace: __CODEC.trace,
                    states: __states,
                };
            }
        };
    }
}

/// Converts the `result` of a job. Method lookup finds out which traits its error has.
fn run_job(result: &TokenStream, function: Span, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(function);
    let runtime = runtime.at(span);
    quote_spanned! {span=>
        match #result {
            ::core::result::Result::Ok(__answer) => __CODEC.found(::core::result::Result::Ok(__answer)),
            ::core::result::Result::Err(__error) => {
                #[allow(unused_imports)]
                use #runtime::{KindKnown as _, KindUnknown as _, WrapsError as _, WrapsNothing as _};
                let __kind = (&#runtime::KindOf(&__error)).failure_kind();
                let __verdict = (&#runtime::KindOf(&__error)).wrapped_verdict();
                return ::core::result::Result::Err(#runtime::job_failed(__kind, __verdict, __error));
            }
        }
    }
}

/// Implements `DeclaredJob`. rustc refuses a private type as the associated type of a public function's type, so a bound
/// provides the event and the answer.
fn declare_job(call: &ExternalCall, runtime: &RuntimePath) -> TokenStream {
    let ExternalCall {
        ident,
        event,
        answer,
        ..
    } = call;
    quote! {
        impl<__Event, __Output> #runtime::DeclaredJob for #ident
        where
            ::core::option::Option<(#event, #answer)>: ::core::iter::IntoIterator<Item = (__Event, __Output)>,
            Self: #runtime::CallFor<__Event> + #runtime::Returns<__Output>,
        {
            type Event = __Event;
            type Output = __Output;
        }
    }
}

/// Registers the call, so that the app can report a missing handler.
fn declaration(call: &ExternalCall, function: &TokenStream, runtime: &RuntimePath) -> TokenStream {
    let ExternalCall { name, event, .. } = call;
    register(
        runtime,
        quote! {
            #runtime::DeclaredCall {
                name: #name,
                events: {
                    #[allow(unused_imports)]
                    use #runtime::NotAnEvent as _;
                    #runtime::DeclaredEvent::<#event>::NAMES
                },
                function: #function,
                file: ::core::file!(),
                line: ::core::line!(),
            }
        },
    )
}

/// A `Request` around the expression that `result` returns for the arguments.
fn request(
    call: &ExternalCall,
    function: Span,
    runtime: &RuntimePath,
    result: impl FnOnce(TokenStream) -> TokenStream,
) -> TokenStream {
    let ExternalCall { event, states, .. } = call;
    let equality = probe(&call.answer, &quote!(equality()), runtime);
    let states = states
        .iter()
        .map(|state| state_argument(state, &quote!(__given), runtime));
    let second = call.takes_call.then(|| quote!(__call,));
    let result = result(quote!(&__event, #second #(#states),*));
    let open = of_events(event, "__open", runtime);
    // rustc reports a future that is not `Send` on the function's name.
    let span = error_span(function);
    let runtime = runtime.at(span);
    quote_spanned! {span=>
        |__message, __call, __given| #runtime::Box::pin(async move {
            let __event = #runtime::open(__message, #open)?.event;
            let __result = #result;
            __CODEC.encode(__result, #equality)
        })
    }
}

/// The `Request` for an `ask` function. A trait checks its type, so that the error shows the correct signature.
fn ask(call: &ExternalCall, function: &ExprPath, runtime: &RuntimePath) -> TokenStream {
    let ExternalCall {
        event,
        states,
        answer,
        ..
    } = call;
    let name = text(function);
    let message = format!(
        "`{name}` must have the arguments of `{}` and return a `Lookup` of its answer",
        call.ident
    );
    let further = states
        .iter()
        .map(|state| format!(", _: State<{}>", text(state)));
    let note = format!(
        "write `async fn {name}(event: &{}, call: &Call{}) -> Result<Lookup<{}>, CallError>`",
        text(event),
        further.collect::<String>(),
        match answer {
            // The answer behind an alias has no name.
            Type::Verbatim(_) => "T".to_owned(),
            _ => text(answer),
        }
    );
    let types = quote!(&'a #event, &'a #runtime::Call, #(#runtime::State<#states>),*);
    let names: Vec<_> = (0..states.len() + 2)
        .map(|n| format_ident!("__argument{n}"))
        .collect();
    let output = quote!(::core::result::Result<#runtime::Lookup<#answer>, #runtime::CallError>);
    let request = request(
        call,
        function.span(),
        runtime,
        |arguments| quote!(__Ask::ask(#function, (#arguments)).await),
    );
    quote! {{
        #[diagnostic::on_unimplemented(message = #message, label = "this function has another type", note = #note)]
        trait __Ask<'a, __Marker> {
            fn ask(self, __arguments: (#types)) -> #runtime::BoxFuture<'a, #output>;
        }

        #[diagnostic::do_not_recommend]
        impl<'a, __Function, __Future> __Ask<'a, ()> for __Function
        where
            __Function: ::core::ops::FnOnce(#types) -> __Future,
            __Future: ::core::future::Future<Output = #output> + ::core::marker::Send + 'a,
        {
            fn ask(self, (#(#names),*): (#types)) -> #runtime::BoxFuture<'a, #output> {
                #runtime::Box::pin(self(#(#names),*))
            }
        }

        // With only one implementation, rustc would report its bounds instead of the message above.
        #[diagnostic::do_not_recommend]
        impl<'a, __Never: ::core::convert::Into<::core::convert::Infallible>> __Ask<'a, ((),)> for __Never {
            fn ask(self, _: (#types)) -> #runtime::BoxFuture<'a, #output> {
                #runtime::Box::pin(::core::future::pending())
            }
        }

        #request
    }}
}
