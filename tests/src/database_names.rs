//! The name of a test's database contains the id of its process, so that a later test can drop it.
//!
//! A test can't do that itself, because it may panic or be killed. Without it, a run would leave many gigabytes.

use rustix::io::Errno;
use rustix::process::{Pid, test_kill_process};
use uuid::Uuid;

const PREFIX: &str = "outboxtest_";

pub(crate) fn new_name() -> String {
    let (process, random) = (std::process::id(), Uuid::new_v4().as_fields().0);
    format!("{PREFIX}{process}_{random:08x}")
}

/// Whether it is the database of a test whose process has ended.
pub(crate) fn is_abandoned(name: &str) -> bool {
    owner_of(name).is_some_and(|pid| test_kill_process(pid) == Err(Errno::SRCH))
}

fn owner_of(name: &str) -> Option<Pid> {
    let (pid, _) = name.strip_prefix(PREFIX)?.split_once('_')?;
    Pid::from_raw(pid.parse().ok()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_database_of_an_ended_test_is_abandoned() {
        let mut ended = std::process::Command::new("true").spawn().unwrap();
        ended.wait().unwrap();
        assert!(is_abandoned(&format!("{PREFIX}{}_1", ended.id())));
        assert!(!is_abandoned(&format!("shop_{}_1", ended.id())));
        assert!(!is_abandoned(&new_name()));
    }
}
