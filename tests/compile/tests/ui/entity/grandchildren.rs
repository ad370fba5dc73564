use outbox_runtime::entity;

#[entity]
pub struct Line {
    id: i64,
}

#[entity]
pub struct Parcel {
    id: i64,
    #[entity(children = "lines")]
    lines: Vec<Line>,
}

fn main() {}
