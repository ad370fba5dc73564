use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct PointsAwarded {
    pub member: i64,
    pub points: i64,
}

#[aggregate(table = "members", events(PointsAwarded), stored_copy)]
#[derive(Debug, PartialEq)]
pub struct Member {
    id: i64,
    points: i64,
    root: AggregateRoot,
}

impl Member {
    pub fn new(id: i64, points: i64) -> Self {
        let root = AggregateRoot::new();
        Self { id, points, root }
    }

    /// Returns the new balance.
    pub fn award(&mut self, points: i64) -> i64 {
        let member = self.id;
        self.points += points;
        self.raise(PointsAwarded { member, points });
        self.points
    }
}
