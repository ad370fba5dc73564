use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use super::*;
use crate::domain::{REPLAY_HEADER, REPUBLISH_RUN, REPUBLISHED_FOR};
use crate::store::marks::{ConsumerMark, IncidentMark, stream_key, stream_name};
use crate::store::{HandlerKey, RELAY, REPEATED_KEY, own_lane};

const UNDECODABLE_IN_FORMAT_1: &str = "it is no message that can be read";
const REPLAY_ID: &str = "0193b5c2aaaa7bbbccccddddeeeeffff";
const PAUSE: ConsumerMark<'_> = ConsumerMark::Pause {
    operator: "ada",
    reason: "repair",
};
const GROUP: ConsumerMark<'_> = ConsumerMark::Group("shop");
const CONSUMER_MARKS: [ConsumerMark<'_>; 4] = [
    ConsumerMark::Name("mail"),
    PAUSE,
    ConsumerMark::History,
    GROUP,
];
const INCIDENT_MARKS: [IncidentMark<'_>; 6] = [
    IncidentMark::Stream("events/3"),
    IncidentMark::Checked(Some(3)),
    IncidentMark::Checked(None),
    IncidentMark::Reader("host:1"),
    IncidentMark::Address,
    IncidentMark::Replay(REPLAY_ID),
];

/// The content of each source file whose name ends with `suffix`, except unit tests.
fn sources(suffix: &str) -> Vec<String> {
    let mut open = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("src")];
    let mut sources = Vec::new();
    while let Some(path) = open.pop() {
        if path.is_dir() {
            open.extend(path.read_dir().unwrap().map(|file| file.unwrap().path()));
        } else if path.to_string_lossy().ends_with(suffix) && !path.ends_with("tests.rs") {
            sources.push(fs::read_to_string(path).unwrap());
        }
    }
    sources
}

/// The text between each `start` and the next `end` in the SQL files.
fn in_sql(start: &str, end: char) -> BTreeSet<String> {
    let sql = sources(".sql").concat();
    let rests = sql.split(start).skip(1);
    rests
        .map(|rest| rest.split_once(end).unwrap().0.to_owned())
        .collect()
}

/// SQL's `LIKE`, for patterns whose only wildcard is `%`.
fn is_like(text: &str, pattern: &str) -> bool {
    let Some((first, pattern)) = pattern.split_once('%') else {
        return text == pattern;
    };
    text.strip_prefix(first).is_some_and(|rest| {
        (0..=rest.len())
            .filter_map(|at| rest.get(at..))
            .any(|end| is_like(end, pattern))
    })
}

#[test]
fn the_patterns_in_sql_match_the_stored_texts() {
    let headers =
        [REPLAY_HEADER, REPUBLISH_RUN, REPUBLISHED_FOR].map(|name| format!("{{{name:?}:1}}"));
    for (columns, texts) in [
        (
            &["cause"][..],
            vec![
                early_cause(7, "because"),
                format!("{REUSED_KEY}was handled"),
                replay_cause(REPLAY_ID, ""),
                INVALID_ROW.to_owned(),
                UNDECODABLE.to_owned(),
                UNDECODABLE_IN_FORMAT_1.to_owned(),
                UNDECODABLE_ANSWER.to_owned(),
            ],
        ),
        (&["event_type"], vec![PAUSE.to_string()]),
        (&["consumer"], vec![GROUP.to_string()]),
        (&["headers", "headers::text"], headers.to_vec()),
    ] {
        let of_column = |column| in_sql(&format!("{column} LIKE '"), '\'');
        let patterns = Vec::from_iter(columns.iter().flat_map(of_column));
        for pattern in &patterns {
            assert!(
                texts.iter().any(|text| is_like(text, pattern)),
                "no text matches `{pattern}`"
            );
        }
        for text in &texts {
            assert!(
                patterns.iter().any(|pattern| is_like(text, pattern)),
                "no pattern matches `{text}`"
            );
        }
    }
}

#[test]
fn sql_cuts_out_the_id_of_a_replay_and_the_name_of_a_group() {
    let start = replay_cause(REPLAY_ID, "").find(REPLAY_ID).unwrap() + 1;
    let id = BTreeSet::from([format!("{start}, {}", REPLAY_ID.len())]);
    assert_eq!(in_sql("substr(cause, ", ')'), id);
    let start = GROUP.to_string().find("shop").unwrap() + 1;
    assert_eq!(
        in_sql("ELSE substr(consumer, ", ')'),
        BTreeSet::from([start.to_string()])
    );
}

#[test]
fn each_mark_is_parsed_from_its_text() {
    for mark in INCIDENT_MARKS {
        assert_eq!(IncidentMark::parse(&mark.to_string()), Some(mark));
    }
    // The incident has the same word as the mark.
    assert_eq!(IncidentMark::parse("replay"), None);
    for mark in CONSUMER_MARKS {
        let (consumer, event_type) = match mark {
            ConsumerMark::Group(_) => (mark.to_string(), "OrderPlaced".to_owned()),
            _ => ("mail".to_owned(), mark.to_string()),
        };
        let key = HandlerKey {
            consumer,
            event_type,
            versions: (0, 0),
        };
        assert_eq!(ConsumerMark::parse(&key), Some(mark));
    }
    let key = stream_key(Some("events"), Some(13));
    assert_eq!(stream_name(&key, Some(13)), Some("events"));
    assert_eq!(stream_name(&key, Some(3)), None);
}

#[test]
fn the_texts_and_marks_are_those_of_the_releases() {
    let fixed = [
        INVALID_ROW,
        UNDECODABLE,
        UNDECODABLE_IN_FORMAT_1,
        UNDECODABLE_ANSWER,
        REUSED_KEY,
        RELAY_STOPPED,
        RELAY,
        REPEATED_KEY,
    ];
    let mut texts = Vec::from(fixed.map(str::to_owned));
    texts.extend([
        early_cause(7, ""),
        replay_cause(REPLAY_ID, ""),
        stream_key(None, Some(3)),
        own_lane("id"),
    ]);
    texts.extend(INCIDENT_MARKS.map(|mark| mark.to_string()));
    texts.extend(CONSUMER_MARKS.map(|mark| mark.to_string()));
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released/lists/stored.txt");
    let list = fs::read_to_string(path).unwrap();
    let listed: BTreeSet<String> = list
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    assert_eq!(BTreeSet::from_iter(texts), listed);
}
