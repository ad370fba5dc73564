use maud::{Html, html};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::schedules::Schedule;

use super::progress::Progress;
use super::{Change, Plan};
use crate::failure::Result;
use crate::html::values::time;
use crate::link::{Link, Page};
use crate::service::Outbox;

/// Raises a tick of the schedule with this name.
pub(super) struct RaiseTick(pub(super) String);

fn describe(schedule: &Schedule) -> Html {
    html! {
        p {
            strong { (schedule.name) } " raises one more " (schedule.event_type) ". Its next planned tick stays at "
            (time(schedule.next_at)) "."
        }
    }
}

impl Change for RaiseTick {
    fn verb(&self) -> &'static str {
        "Raise a tick now"
    }

    fn is_final(&self) -> bool {
        true
    }

    fn page(&self, service: &str) -> Link {
        Page::Schedules.of(service)
    }

    async fn plan(&self, outbox: &Outbox, here: Link) -> Result<Plan> {
        let schedule = outbox.raise_schedule(&self.0, Mode::DryRun).await?;
        Ok(Plan::new(describe(&schedule), Some(here)))
    }

    async fn apply(&self, outbox: &Outbox, note: Note, _: &Progress) -> Result<Html> {
        Ok(describe(
            &outbox.raise_schedule(&self.0, Mode::Apply(note)).await?,
        ))
    }
}

/// Ends the schedule with this name.
pub(super) struct EndSchedule(pub(super) String);

impl Change for EndSchedule {
    fn verb(&self) -> &'static str {
        "End the schedule"
    }

    fn is_final(&self) -> bool {
        true
    }

    fn page(&self, service: &str) -> Link {
        Page::Schedules.of(service)
    }

    async fn plan(&self, outbox: &Outbox, here: Link) -> Result<Plan> {
        let schedule = outbox.end_schedule(&self.0, Mode::DryRun).await?;
        let description = html! {
            p { strong { (schedule.name) } " would raise no more " (schedule.event_type) ", not even for ticks that are due." }
        };
        Ok(Plan::new(description, Some(here)))
    }

    async fn apply(&self, outbox: &Outbox, note: Note, _: &Progress) -> Result<Html> {
        let schedule = outbox.end_schedule(&self.0, Mode::Apply(note)).await?;
        Ok(html! { p { strong { (schedule.name) } " has ended." } })
    }
}
