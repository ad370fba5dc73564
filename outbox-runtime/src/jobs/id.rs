use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::store::Error;

/// The id of a job of the function `J`, which enqueueing returns. The [module](crate::jobs) has an example.
///
/// It is the message id of the job's event, and serde writes it as a UUID. A client may get it, because each read also needs
/// the job's owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent, bound = "")]
pub struct JobId<J> {
    id: Uuid,
    #[serde(skip)]
    job: PhantomData<fn() -> J>,
}

impl<J> JobId<J> {
    /// The id as a UUID, for a column of your own.
    pub const fn as_uuid(&self) -> Uuid {
        self.id
    }
}

impl<J> From<Uuid> for JobId<J> {
    fn from(id: Uuid) -> Self {
        let job = PhantomData;
        Self { id, job }
    }
}

impl<J> fmt::Display for JobId<J> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.id.fmt(f)
    }
}

impl<J> FromStr for JobId<J> {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let invalid = |_| Error::InvalidArgument("invalid job id; it must be a UUID".to_owned());
        Uuid::parse_str(text.trim())
            .map(Self::from)
            .map_err(invalid)
    }
}
