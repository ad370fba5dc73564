use std::io;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use super::action::{Action, When};
use super::point::Point;
use crate::lock::lock;

static RULES: Mutex<Vec<Rule>> = Mutex::new(Vec::new());
static NEXT_ID: AtomicU64 = AtomicU64::new(0);

struct Rule {
    id: u64,
    point: Point,
    when: When,
    action: Action,
    arrivals: u64,
}

/// An installed action. Dropping it removes the action.
#[derive(Debug)]
#[must_use = "dropping it removes the action"]
pub struct Installed {
    id: u64,
}

impl Installed {
    /// Keeps the action until the process ends.
    pub fn forever(self) {
        std::mem::forget(self);
    }
}

impl Drop for Installed {
    fn drop(&mut self) {
        lock(&RULES).retain(|rule| rule.id != self.id);
    }
}

/// Installs an action at a point. Several actions at one point run in the order of their installation, until
/// one of them fails.
pub fn install(point: Point, when: When, action: Action) -> Installed {
    let id = NEXT_ID.fetch_add(1, Ordering::Relaxed);
    lock(&RULES).push(Rule {
        id,
        point,
        when,
        action,
        arrivals: 0,
    });
    Installed { id }
}

/// Runs the actions that are installed at a point.
pub(crate) async fn at(point: Point) -> io::Result<()> {
    // The lock is released before the actions run.
    for action in arrive(point) {
        action.execute(point).await?;
    }
    Ok(())
}

/// Counts an arrival at the point, and returns the actions to run.
fn arrive(point: Point) -> Vec<Action> {
    let mut actions = Vec::new();
    for rule in lock(&RULES).iter_mut().filter(|rule| rule.point == point) {
        rule.arrivals += 1;
        if rule.when.includes(rule.arrivals) {
            actions.push(rule.action.clone());
        }
    }
    actions
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Actions affect the whole process. So this test uses a point that no other test of this crate reaches.
    #[tokio::test]
    async fn an_action_runs_until_its_guard_is_dropped() {
        let second = install(Point::BeforePark, When::Nth(2), Action::Fail);
        let mut failed = Vec::new();
        for _ in 0..4 {
            failed.push(at(Point::BeforePark).await.is_err());
        }
        assert_eq!(failed, [false, true, false, false]);
        drop(second);
        let each = install(Point::BeforePark, When::Every(2), Action::Fail);
        let mut failed = Vec::new();
        for _ in 0..4 {
            failed.push(at(Point::BeforePark).await.is_err());
        }
        assert_eq!(failed, [false, true, false, true]);
        drop(each);
        assert!(at(Point::BeforePark).await.is_ok());
    }
}
