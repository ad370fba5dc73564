//! Describes the service's events as AsyncAPI 3.0.

use std::collections::BTreeMap;

use outbox_runtime::broker::Topics;
use serde_json::{Map, Value, json};

use crate::event::EventType;
use crate::files::stem;
use crate::needs::Needs;
use crate::published::Published;
use crate::samples::Sample;

#[derive(Default)]
struct Document {
    /// The messages of each topic.
    channels: BTreeMap<String, Map<String, Value>>,
    operations: Map<String, Value>,
    messages: Map<String, Value>,
    schemas: Map<String, Value>,
}

pub(crate) fn document(
    service: &str,
    topics: &Topics,
    events: &[EventType],
    published: &[(&EventType, &Published)],
    needs: &Needs,
) -> Value {
    let mut document = Document::default();
    for (event, file) in published {
        // The stored samples don't change from run to run. Those of older releases have other shapes.
        let current: Vec<_> = event
            .samples
            .iter()
            .map(|payload| Sample::new(event, payload))
            .collect();
        let examples = file
            .samples
            .iter()
            .filter(|stored| current.iter().any(|one| one.has_shape_of(stored)));
        let examples = examples
            .map(|sample| json!({"payload": sample.payload}))
            .collect();
        document.add_message(
            event.id(),
            event.schemas.as_ref().map(|all| &all.documented_encode),
            examples,
        );
        document.add_operation("send", event.id(), topics);
    }
    for need in &needs.handles {
        let event = events.iter().find(|event| event.id() == need.id());
        if !event.is_some_and(EventType::is_published) {
            let documented =
                event.and_then(|event| Some(&event.schemas.as_ref()?.documented_decode));
            document.add_message(need.id(), documented.or(need.schema.as_ref()), Vec::new());
        }
        document.add_operation("receive", need.id(), topics);
    }
    let channels = document.channels.into_iter().map(|(topic, messages)| {
        let address = format!("{}.{topic}", topics.namespace());
        (topic, json!({"address": address, "messages": messages}))
    });
    json!({
        "asyncapi": "3.0.0",
        "info": {
            "title": service,
            "version": "1",
            "description": "Each message is a CloudEvent. Its `type` is the message's name, and its data is the payload.",
        },
        "defaultContentType": "application/json",
        "channels": Map::from_iter(channels),
        "operations": document.operations,
        "components": {"messages": document.messages, "schemas": document.schemas},
    })
}

impl Document {
    fn add_message(&mut self, id: (&str, u32), schema: Option<&Value>, examples: Vec<Value>) {
        let key = stem(id);
        let mut message = Map::new();
        message.insert("name".to_owned(), id.0.into());
        message.insert("x-schema-version".to_owned(), id.1.into());
        if let Some(mut schema) = schema.cloned() {
            let location = format!("#/components/schemas/{key}");
            move_references(&mut schema, &location);
            self.schemas.insert(key.clone(), schema);
            message.insert("payload".to_owned(), json!({"$ref": location}));
        }
        if !examples.is_empty() {
            message.insert("examples".to_owned(), examples.into());
        }
        self.messages.insert(key, message.into());
    }

    fn add_operation(&mut self, action: &str, id: (&str, u32), topics: &Topics) {
        let (key, topic) = (stem(id), topics.of(id.0));
        let messages = self.channels.entry(topic.to_owned()).or_default();
        messages.insert(
            key.clone(),
            json!({"$ref": format!("#/components/messages/{key}")}),
        );
        let operation = json!({
            "action": action,
            "channel": {"$ref": format!("#/channels/{topic}")},
            "messages": [{"$ref": format!("#/channels/{topic}/messages/{key}")}],
        });
        self.operations.insert(format!("{action}.{key}"), operation);
    }
}

/// The references of a recursive type start at the root of its schema, which becomes a part of the document.
fn move_references(value: &mut Value, location: &str) {
    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                match value.as_str().and_then(|target| target.strip_prefix('#')) {
                    Some(pointer) if name == "$ref" => {
                        *value = format!("{location}{pointer}").into()
                    }
                    _ => move_references(value, location),
                }
            }
        }
        Value::Array(values) => values
            .iter_mut()
            .for_each(|value| move_references(value, location)),
        _ => {}
    }
}
