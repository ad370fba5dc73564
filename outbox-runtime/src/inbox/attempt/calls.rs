//! Divides the messages of a transaction into calls: a single message, a slice or a group.

use std::collections::VecDeque;
use std::ptr;

use tracing::Span;

use super::batching::Batching;
use super::call::Called;
use super::record::Attempt;
use super::reserve::{Item, Row};

type Entry<'a, 'b> = (&'a Row<'a>, &'a mut Attempt<'b>);

/// The calls that are left.
pub(super) struct Calls<'a, 'b> {
    batching: &'a Batching,
    waiting: VecDeque<Call<'a, 'b>>,
    /// Decided at the first message that could join a group.
    has_groups: Option<bool>,
}

pub(super) struct Call<'a, 'b> {
    pub(super) first: Entry<'a, 'b>,
    more: Vec<Entry<'a, 'b>>,
}

impl<'a, 'b> Calls<'a, 'b> {
    pub(super) const fn new(batching: &'a Batching) -> Self {
        Self {
            batching,
            waiting: VecDeque::new(),
            has_groups: None,
        }
    }

    pub(super) fn add(&mut self, row: &'a Row<'a>, attempt: &'a mut Attempt<'b>) {
        let handler = row.item.handler;
        let registration = row.item.handler.registration;
        let tries_groups = || self.batching.tries_groups(registration.consumer);
        let can_join = !self.waiting.is_empty()
            && (handler.takes_slices
                || registration.is_grouped && *self.has_groups.get_or_insert_with(tries_groups));
        let mut others = self.waiting.iter_mut().take_while(|_| can_join);
        match others.find(|call| belong_together(call.first.0.item, row.item)) {
            Some(call) => call.more.push((row, attempt)),
            None => self.waiting.push_back(Call::alone((row, attempt))),
        }
    }

    pub(super) fn pop(&mut self) -> Option<Call<'a, 'b>> {
        self.waiting.pop_front()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Whether the message with this token waits for its call.
    pub(super) fn has(&self, token: i64) -> bool {
        let mut all = self
            .waiting
            .iter()
            .flat_map(|call| call.more.iter().chain([&call.first]));
        all.any(|(row, _)| row.token == token)
    }

    /// Records the effect, and adds a call for each message that has left its group.
    pub(super) fn finish(&mut self, call: Call<'a, 'b>, called: &Called) {
        call.first.1.effect = called.effect;
        call.first.1.footprint = Some(called.work.footprint());
        if !called.have_left.is_empty() {
            self.batching
                .record_group(call.first.0.item.handler, &called.have_left);
        }
        let way = match call.first.0.item.handler.registration.is_grouped {
            _ if call.more.is_empty() => return,
            true => "grouped",
            false => "slice",
        };
        for (index, entry) in [call.first].into_iter().chain(call.more).enumerate() {
            match called.have_left.get(index) {
                Some(true) => self.waiting.push_back(Call::alone(entry)),
                _ => entry.1.way = way,
            }
        }
    }
}

impl<'a, 'b> Call<'a, 'b> {
    const fn alone(first: Entry<'a, 'b>) -> Self {
        Self {
            first,
            more: Vec::new(),
        }
    }

    pub(super) fn more_rows(&self) -> Vec<&'a Row<'a>> {
        self.more.iter().map(|(row, _)| *row).collect()
    }

    /// Empty unless it is a group.
    pub(super) fn group_spans(&self) -> Vec<Span> {
        let is_group = !self.more.is_empty() && self.first.0.item.handler.registration.is_grouped;
        let all = [&self.first]
            .into_iter()
            .chain(&self.more)
            .take_while(|_| is_group);
        all.map(|(_, attempt)| attempt.span.clone()).collect()
    }
}

/// A slice has one tenant, and so has a group whose transaction needs the tenant's setting.
fn belong_together(one: &Item<'_>, other: &Item<'_>) -> bool {
    let handler = one.handler;
    let has_setting = handler
        .tenants
        .is_some_and(|tenants| tenants.isolation.is_some());
    ptr::eq(handler.registration, other.handler.registration)
        && (!(handler.takes_slices || has_setting)
            || handler.tenant(one.message) == handler.tenant(other.message))
}
