//! Handlers of events in the variants of a stored enum.

use std::convert::identity;

use outbox_runtime::prelude::*;

use super::{assert_problems, handlers};

#[domain_event(version = 1, name = "task.opened")]
struct Opened {}

#[domain_event(version = 1, name = "task.closed")]
struct Closed {}

#[domain_event(version = 1, name = "task.moved", standalone)]
struct Moved {}

#[domain_event(version = 1, name = "task.late")]
struct Late {
    id: i64,
}

#[domain_event(version = 1, name = "task.changed")]
enum TaskChanged {
    Opened { event: Box<Opened>, note: String },
    Closed(Closed),
    Moved(Moved),
    Late(Late),
    Nested(Vec<Self>),
}

#[domain_event(transparent)]
enum TaskEvent {
    Opened(Opened),
    Closed(Closed),
}

#[aggregate(persistence = custom, events(TaskChanged, Closed))]
struct Task {
    id: i64,
    root: AggregateRoot,
}

#[saga(id = i64, events(Late))]
struct Deadline {}

#[saga(consumer = "task.deadline", correlate = id)]
impl Deadline {
    fn late(_: &Late, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

#[domain_event(version = 1, name = "note.written")]
struct Written {}

#[domain_event(version = 1, name = "note.read")]
struct Read {}

/// No aggregate declares it.
#[domain_event(version = 1, name = "note.changed")]
enum NoteChanged {
    Written(Written),
    Read(Read),
}

#[domain_event(transparent)]
enum NoteEvent {
    Read(Read),
}

handlers! {
    inner(Opened, consumer = "task.inner", key = "{message_id}");
    transparent(TaskEvent, consumer = "task.transparent", key = "{message_id}");
    undeclared(Written, consumer = "note.written", key = "{message_id}");

    of_aggregate(Closed, consumer = "task.alone", key = "{message_id}");
    of_saga(Late, consumer = "task.alone", key = "{message_id}");
    standalone(Moved, consumer = "task.alone", key = "{message_id}");
    after_the_change(Read, consumer = "task.alone", key = "{message_id}");
    new_form(Opened, consumer = "task.both", key = "{message_id}");
    old_form(TaskChanged, consumer = "task.both", key = "{message_id}");
}

#[tokio::test]
async fn a_handler_of_an_event_that_is_only_inside_of_an_enum_stops_the_app() {
    let expected = [
        "inner` does not run for task.opened inside of task.changed",
        "transparent` does not run for task.opened inside of task.changed",
        "undeclared` does not run for note.written inside of note.changed",
    ];
    let consumers = &["task.inner", "task.transparent", "note.written"];
    assert_problems(consumers, identity, &expected).await;
}

#[tokio::test]
async fn an_event_that_is_also_raised_alone_or_handled_in_its_enum_is_valid() {
    assert_problems(&["task.alone", "task.both"], identity, &[]).await;
}

#[domain_event(version = 1, name = "room.wanted")]
struct RoomWanted {}

#[domain_event(version = 1, name = "room.released")]
struct RoomReleased {}

#[domain_event(transparent)]
enum RoomRequest {
    Take(RoomWanted),
    Release(RoomReleased),
}

#[saga(id = i64, events(RoomRequest))]
struct Stay {}

#[saga(consumer = "room.stay", correlate = id)]
impl Stay {
    fn late(_: &Late, saga: &mut SagaContext<Self>) -> Self {
        let undo: RoomRequest = RoomRequest::Release(RoomReleased {});
        saga.raise_with_undo(RoomRequest::Take(RoomWanted {}), undo);
        Self {}
    }
}

#[external_call(name = "room.forgotten", on_unknown = repeat)]
async fn forgotten(_: &RoomRequest) -> Result<(), CallError> {
    Ok(())
}

handlers! {
    take(RoomWanted, consumer = "room.take", key = "{message_id}");
    release(RoomReleased, consumer = "room.release", key = "{message_id}");
}

#[tokio::test]
async fn the_checks_of_compensations_and_calls_see_the_events_of_an_enum() {
    let expected = [
        "the different consumers `room.release` and `room.take`",
        "enums::forgotten` is never made",
    ];
    assert_problems(&["room.release"], identity, &expected).await;
}
