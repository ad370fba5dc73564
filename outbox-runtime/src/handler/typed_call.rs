//! The types of the event and the answer of an external call, which its attribute declares.

use std::any::type_name;

use serde::Serialize;
use serde::de::DeserializeOwned;
use sqlx::error::BoxDynError;

use crate::domain::{CopyComparison, Equality, InvalidValue};
use crate::error::error_text::Reason;
use crate::handler::{
    Answer, CallError, CallRegistration, HandlerError, Lookup, Refusal, RequestError, RequestResult,
};
use crate::store::commit::storable;
use crate::store::trace::{Trace, trace};

/// An external call for the event `E`.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not an external call for the event `{E}`",
    note = "the call and its handler must take the same event; write `event: &{E}` in the call"
)]
pub trait CallFor<E> {
    /// The call.
    const REGISTRATION: &'static CallRegistration;
}

/// An external call that returns `T`.
#[diagnostic::on_unimplemented(
    message = "the external call `{Self}` does not return `{T}`",
    note = "if the call returns `Result<T, CallError>`, write `Answer<T>`"
)]
pub trait Returns<T> {
    /// Converts the answer.
    const CODEC: AnswerCodec<T>;
}

/// The answer to an external call.
#[diagnostic::on_unimplemented(
    message = "the answer `{Self}` can't be stored",
    note = "add `#[derive(serde::Serialize, serde::Deserialize)]` to `{Self}`; if it is an aggregate, return plain data, and create it in the handler"
)]
pub trait StorableAnswer: Sized {
    /// Converts the answer.
    const CODEC: AnswerCodec<Self>;
}

#[diagnostic::do_not_recommend]
impl<T: Serialize + DeserializeOwned> StorableAnswer for T {
    const CODEC: AnswerCodec<Self> = AnswerCodec {
        encode: |answer, equality| {
            let json = serde_json::to_string(answer)?;
            let compare = |answer: &T, copy: &T| CopyComparison::of(answer, copy, equality);
            storable::check("the answer", type_name::<T>(), answer, &json, &compare)?;
            Ok(json)
        },
        decode: InvalidValue::read_json,
        trace: trace::<T>,
    };
}

/// Converts answers to JSON and back. It has no bounds, so that rustc reports an unsuitable type once.
pub struct AnswerCodec<T> {
    encode: fn(&T, Equality<T>) -> Result<String, BoxDynError>,
    decode: fn(&str) -> Result<T, InvalidValue>,
    /// Finds the fields of the answer.
    pub trace: Trace,
}

impl<T> AnswerCodec<T> {
    /// Converts the result of the function that sends a request.
    pub fn found(&self, result: Result<T, CallError>) -> Result<Lookup<T>, CallError> {
        result.map(Lookup::Found)
    }

    /// Encodes the result of a request. An answer that would not be decoded as the same value is refused.
    pub fn encode(
        &self,
        result: Result<Lookup<T>, CallError>,
        equality: Equality<T>,
    ) -> RequestResult {
        let answer = match result.map_err(RequestError::Failed)? {
            Lookup::Found(answer) => answer,
            Lookup::NotFound => return Ok(Lookup::NotFound),
            Lookup::Failed => return Ok(Lookup::Failed),
        };
        let json = (self.encode)(&answer, equality).map_err(RequestError::InvalidAnswer)?;
        Ok(Lookup::Found(json))
    }

    /// Checks that JSON is a valid answer.
    pub fn check(&self, json: &str) -> Result<(), InvalidValue> {
        (self.decode)(json).map(drop)
    }

    /// Decodes the stored answer for a handler.
    pub fn decode(&self, json: Option<&str>) -> Result<Answer<T>, HandlerError> {
        (self.decode)(json.unwrap_or_default())
            .map(Answer)
            .map_err(|error| {
                HandlerError::refused(
                    Refusal::UndecodableAnswer,
                    Reason(format!(
                        "{}: {error}",
                        crate::store::stored_texts::UNDECODABLE_ANSWER
                    )),
                )
            })
    }
}

/// A job, or an external call with `on_unknown = repeat`. Its attribute implements this for a type with the function's name.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a job",
    note = "name a function with `#[job]`, or with `#[external_call(on_unknown = repeat)]`"
)]
pub trait DeclaredJob: CallFor<Self::Event> + Returns<Self::Output> {
    /// The event in its first argument.
    type Event;
    /// The `T` in its `Result<T, E>`.
    type Output;
}
