//! Log output of the adapters and their clients.

use std::io::{self, Write};
use std::sync::Mutex;
use std::time::Duration;

use super::{BrokerEnv, Member, event};
use crate::brokers::{PlainMessage, TestBroker};

/// Part of each payload, and of nothing else.
const MARK: &str = "s3cr3t-mark";

/// Log lines that contain the mark as text or as a list of bytes.
static LEAKS: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// No payload appears in log lines of the level DEBUG or above, whatever happens to the message.
pub async fn no_payload_is_logged<B: TestBroker>() {
    // The tests of all brokers in this process share the subscriber and the list of leaks.
    static ALONE: tokio::sync::Mutex<()> = tokio::sync::Mutex::const_new(());
    let _alone = ALONE.lock().await;
    let env = BrokerEnv::<B>::shared();
    let _ = tracing_subscriber::fmt()
        .with_max_level(tracing::Level::DEBUG)
        .with_ansi(false)
        .with_writer(|| Leaks)
        .try_init();
    tracing::info!("a line with the mark {MARK} is found");
    assert_eq!(take_leaks().len(), 1);

    let (broker, bytes) = B::open_limited(&env.url, env.options());
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let marked = |event_type: &str, id: &str, more: usize| {
        let mut message = event(event_type, id, 1);
        message.payload = format!("\"{MARK}{}\"", "x".repeat(more));
        message
    };
    let messages = [
        marked("Happened", "1", 0),
        marked("Unwanted", "2", 0),
        marked("Happened", "3", bytes),
    ];
    let results = broker.publish(&messages).await;
    assert!(results[0].is_ok() && results[2].is_err(), "{results:?}");
    let delivery = member.next().await;
    assert!(!format!("{delivery:?}").contains(MARK));
    drop(delivery);
    member.take().await;
    let malformed = PlainMessage {
        event_type: "Happened".to_owned(),
        body: MARK.as_bytes().to_vec(),
        ..PlainMessage::default()
    };
    B::send(&env.url, &env.topics, malformed).await;
    let delivery = member.next().await;
    let reason = delivery.decode_error.as_deref().unwrap();
    assert!(!reason.contains(MARK), "{reason}");
    delivery.ack().await.unwrap();
    member.leave().await;
    // Waits for late log lines.
    tokio::time::sleep(Duration::from_millis(500)).await;
    let leaks = take_leaks();
    assert!(leaks.is_empty(), "{leaks:#?}");
}

fn take_leaks() -> Vec<String> {
    std::mem::take(&mut *LEAKS.lock().unwrap())
}

struct Leaks;

impl Write for Leaks {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        let text = String::from_utf8_lossy(line);
        let as_numbers = format!("{:?}", MARK.as_bytes());
        let as_numbers = as_numbers.trim_matches(['[', ']']);
        if text.contains(MARK) || text.contains(as_numbers) {
            LEAKS.lock().unwrap().push(text.into_owned());
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
