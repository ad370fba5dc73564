//! Warnings about options that undo a guarantee of an attribute.

use std::collections::BTreeSet;
use std::time::Duration;

use tracing::warn;

use crate::handler::OnUnknown;
use crate::inbox::Handlers;

/// `grace` is the time that requests have after the signal. Calls with `repeat` or `retry` continue after a shutdown.
pub(in crate::app) fn warn_about_timeouts(handlers: &Handlers, grace: Duration) {
    let calls = handlers.calls().filter(|call| {
        call.timeout > grace && matches!(call.on_unknown, OnUnknown::Ask(_) | OnUnknown::Operator)
    });
    for (call, timeout) in BTreeSet::from_iter(calls.map(|call| (call.name, call.timeout))) {
        warn!(
            call,
            "a shutdown cancels requests after {grace:?}, and leaves their results unknown, but this call may take \
             {timeout:?}; lower its `timeout`, or raise `App::shutdown_deadline` to four thirds of it"
        );
    }
}
