use outbox_runtime::prelude::*;

#[value_object(children)]
pub struct Tags(Vec<String>, usize);

#[aggregate]
pub struct Book {
    id: i64,
    #[aggregate(children = "tags", column = "tag")]
    tags: Tags,
    root: AggregateRoot,
}

fn main() {}
