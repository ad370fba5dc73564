use outbox_runtime::entity;

#[entity(table = "lines")]
pub struct Line {
    id: i64,
}

fn main() {}
