//! Creates streams with the replicas and the size that the cluster and the account allow.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_nats::jetstream::ErrorCode;
use async_nats::jetstream::context::CreateStreamErrorKind;
use async_nats::jetstream::stream::{Config, DiscardPolicy, Info, StorageType, Stream};
use serde_json::Value;
use tokio::time::sleep;
use tokio_util::task::AbortOnDropHandle;
use tracing::{debug, info, warn};

use super::api::{Configured, error_code};
use super::client_errors::OptionalApi;
use super::connection::Connection;
use super::{names, stream};
use crate::broker::{BoxError, Topics};
use crate::lock::lock;

/// The fewest replicas with which a stream works while one server is down.
const REPLICAS: usize = 3;
/// The description of a stream that got fewer replicas. Any instance raises them, also after a restart.
const LACKS_REPLICAS: &str = "outbox: gets 3 replicas when enough servers are available";
const RAISE_INTERVAL: Duration = Duration::from_secs(5);
/// The size of a stream if the account requires one.
const MAX_BYTES: i64 = 1 << 30;
const SMALLEST_MAX_BYTES: i64 = 1 << 20;
/// A stream reserves its size, so it takes only this part of the account's storage.
const STORAGE_PARTS: i64 = 4;

/// The options of the adapter for the streams that it creates.
pub(super) struct StreamOptions<'a> {
    pub(super) topics: &'a Topics,
    pub(super) replicas: Option<u16>,
    pub(super) max_bytes: Option<i64>,
    pub(super) keep: Duration,
}

/// Creates streams, and raises their replicas later.
#[derive(Debug, Default)]
pub(super) struct StreamCreator {
    /// All partitions and lanes miss a stream at the same time.
    creating: tokio::sync::Mutex<()>,
    raising: Mutex<HashMap<String, AbortOnDropHandle<()>>>,
}

impl StreamCreator {
    pub(super) async fn find_or_create(
        &self,
        options: &StreamOptions<'_>,
        connection: &Arc<Connection>,
        topic: &str,
    ) -> Result<Stream<Info>, BoxError> {
        let name = names::stream(options.topics, topic);
        let stream = match stream::find(connection, &name).await? {
            Some(stream) => stream,
            None => {
                let _creating = self.creating.lock().await;
                match stream::find(connection, &name).await? {
                    Some(stream) => stream,
                    None => create(options, connection, topic).await?,
                }
            }
        };
        if stream.cached_info().config.description.as_deref() == Some(LACKS_REPLICAS) {
            let mut raising = lock(&self.raising);
            if raising.get(&name).is_none_or(|task| task.is_finished()) {
                let task = tokio::spawn(raise_replicas(Arc::clone(connection), name.clone()));
                raising.insert(name, AbortOnDropHandle::new(task));
            }
        }
        Ok(stream)
    }
}

fn config(options: &StreamOptions<'_>, topic: &str) -> Config {
    let topics = options.topics;
    let mut config = Config {
        name: names::stream(topics, topic),
        subjects: vec![names::subjects(topics, topic)],
        storage: StorageType::File,
        num_replicas: options.replicas.map_or(REPLICAS, usize::from),
        max_age: options.keep,
        ..Config::default()
    };
    if let Some(bytes) = options.max_bytes {
        limit_size(&mut config, bytes);
    }
    config
}

/// A full stream rejects messages, so they wait in the outbox.
const fn limit_size(config: &mut Config, bytes: i64) {
    config.max_bytes = bytes;
    config.discard = DiscardPolicy::New;
}

/// Each failed attempt lowers a default. The connected server does not show whether JetStream is a cluster.
async fn create(
    options: &StreamOptions<'_>,
    connection: &Connection,
    topic: &str,
) -> Result<Stream<Info>, BoxError> {
    let mut config = config(options, topic);
    loop {
        let error = match connection.jetstream.create_stream(config.clone()).await {
            Ok(stream) => return Ok(stream),
            Err(error) => error,
        };
        let code = match error.kind() {
            CreateStreamErrorKind::JetStream(cause) => Some(cause.error_code()),
            _ => None,
        };
        let may_reduce = options.replicas.is_none() && config.num_replicas > 1;
        let may_shrink = options.max_bytes.is_none() && config.max_bytes > SMALLEST_MAX_BYTES;
        let lacks_storage = code == Some(ErrorCode::STORAGE_RESOURCES_EXCEEDED)
            || error.to_string().contains("insufficient storage");
        match code {
            _ if lacks_storage && may_shrink => config.max_bytes /= STORAGE_PARTS,
            // A single server, or an account without a tier for these replicas.
            Some(ErrorCode::STREAM_REPLICAS_NOT_SUPPORTED | ErrorCode::NO_LIMITS) if may_reduce => {
                config.num_replicas = 1;
            }
            Some(ErrorCode::CLUSTER_NO_PEERS) if may_reduce => {
                config.num_replicas -= 1;
                config.description = Some(LACKS_REPLICAS.to_owned());
            }
            Some(ErrorCode::STREAM_MAX_BYTES_REQUIRED) if config.max_bytes == 0 => {
                let bytes = default_size(connection, config.num_replicas).await?;
                limit_size(&mut config, bytes);
            }
            Some(ErrorCode::STREAM_NAME_EXIST) => {
                return stream::existing(connection, &config.name).await;
            }
            _ => return Err(format!("can't create the stream {}: {error}", config.name).into()),
        }
    }
}

async fn default_size(connection: &Connection, replicas: usize) -> Result<i64, BoxError> {
    let account = connection.account_limits(replicas).await?;
    let limits = [
        account.storage_max_stream_bytes,
        account.max_storage / STORAGE_PARTS,
    ];
    let limits = limits.into_iter().filter(|bytes| *bytes > 0);
    Ok(limits.fold(MAX_BYTES, i64::min))
}

async fn raise_replicas(connection: Arc<Connection>, stream: String) {
    warn!(
        stream,
        "the stream has fewer than {REPLICAS} replicas because too few servers were available; it \
         stops if one of its servers fails, until more are available"
    );
    loop {
        sleep(RAISE_INTERVAL).await;
        match try_to_raise(&connection, &stream).await {
            Ok(()) => return,
            Err(error) if error_code(&error) == Some(ErrorCode::STREAM_NOT_FOUND) => return,
            Err(error) => debug!(stream, %error, "can't raise the replicas yet"),
        }
    }
}

async fn try_to_raise(connection: &Connection, stream: &str) -> Result<(), BoxError> {
    let subject = format!("STREAM.INFO.{stream}");
    let Configured { mut config } = connection.request(&subject, Value::Null).await?;
    let replicas = config.get("num_replicas").and_then(Value::as_u64);
    let is_marked = config.remove("description") == Some(LACKS_REPLICAS.into());
    if !is_marked || replicas.is_some_and(|replicas| replicas >= REPLICAS as u64) {
        return Ok(());
    }
    config.insert("num_replicas".to_owned(), REPLICAS.into());
    let (api, subject) = (OptionalApi::UpdateStream, format!("STREAM.UPDATE.{stream}"));
    let updated = connection.request_if_allowed::<Value>(api, &subject, config.into());
    if updated.await?.is_some() {
        info!(stream, "raised the stream's replicas to {REPLICAS}");
    }
    Ok(())
}
