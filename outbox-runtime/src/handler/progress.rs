//! The progress that a running job reports.

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Call;
use crate::store::Error;

const MAX_BYTES: usize = 4_096;

/// Progress.
impl Call {
    /// Reports how far the job is, for [its owner](crate::jobs::JobInfo::progress) and for its next attempt.
    ///
    /// It does no I/O. The runtime stores the newest value within 3 seconds, and after a failure or a shutdown. If the
    /// `timeout` is 12 seconds or less, it only stores it then.
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the value can't be serialized, or its JSON has more than 4,096 bytes.
    pub fn set_progress(&self, progress: &impl Serialize) -> Result<(), Error> {
        let problem = match serde_json::to_string(progress) {
            Ok(json) if json.len() <= MAX_BYTES => {
                self.progress.set(json);
                return Ok(());
            }
            Ok(json) => format!(
                "must have at most {MAX_BYTES} bytes of JSON, got {}",
                json.len()
            ),
            Err(_) => "can't be serialized as JSON".to_owned(),
        };
        Err(Error::InvalidArgument(format!(
            "the progress of a job {problem}; report a count or a position"
        )))
    }

    /// The last progress that this attempt or an earlier one has reported.
    ///
    /// Returns `None` before the first report, or if the value can't be deserialized as a `T`.
    ///
    /// After a crash, it can be some seconds older than the work. So a job that continues from it must be able to repeat
    /// its last steps.
    pub fn progress<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_str(&self.progress.get()?).ok()
    }
}
