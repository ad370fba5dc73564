use std::collections::VecDeque;

use outbox_runtime::prelude::*;

#[outbox_runtime::entity]
pub struct Stop {
    id: i64,
    #[entity(children = "notes", column = "text")]
    notes: VecDeque<String>,
}

#[value_object(children)]
pub struct Stops(Vec<Stop>);

#[aggregate]
pub struct Tour {
    id: i64,
    #[aggregate(children = "stops")]
    stops: Stops,
    root: AggregateRoot,
}

#[aggregate]
pub struct Playlist {
    id: i64,
    #[aggregate(children = "tracks", column = "title", position = "place", unordered)]
    tracks: Vec<String>,
    root: AggregateRoot,
}

fn main() {}
