//! Listings of the chapter on personal data.

use std::sync::{Arc, Mutex};

use outbox_personal_data::{
    KeyStore, MasterKeys, Personal, PersonalDataError, SubjectKey, SubjectKeys, test_keys,
};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope, event, raised};
use sqlx::Postgres;

use crate::{TestResult, outbox};

pub const TABLES: &str = "
    CREATE TABLE members (id TEXT PRIMARY KEY, email TEXT NOT NULL, version BIGINT NOT NULL);
    CREATE TABLE member_search (member_id TEXT PRIMARY KEY, email TEXT NOT NULL)";

#[domain_event(version = 1, name = "member.joined")]
pub struct MemberJoinedV1 {
    pub member_id: String,
    pub email: String,
}

// ANCHOR: domain
#[domain_event(version = 2, name = "member.joined", upcast_from = MemberJoinedV1)]
pub struct MemberJoined {
    pub member_id: String,
    pub email: Personal<String>,
}

#[aggregate(table = "members", events(MemberJoined, MemberErased))]
pub struct Member {
    id: String,
    email: Personal<String>, // a text column
    root: AggregateRoot,
}
// ANCHOR_END: domain

// ANCHOR: upcast
impl From<MemberJoinedV1> for MemberJoined {
    fn from(old: MemberJoinedV1) -> Self {
        Self {
            email: Personal::legacy(&old.member_id, old.email),
            member_id: old.member_id,
        }
    }
}
// ANCHOR_END: upcast

impl Member {
    fn join(id: &str, key: &SubjectKey, email: &str) -> Result<Self, PersonalDataError> {
        let (member_id, email) = (id.to_owned(), key.encrypt(email)?);
        let mut member = Self {
            id: member_id.clone(),
            email: email.clone(),
            root: AggregateRoot::new(),
        };
        member.raise(MemberJoined { member_id, email });
        Ok(member)
    }
}

async fn join(outbox: &Outbox<Postgres>, keys: &SubjectKeys, id: &str, email: &str) -> TestResult {
    // ANCHOR: encrypt
    let key = keys.of(id).await?; // loads or creates the key
    let mut member = Member::join(id, &key, email)?; // calls `key.encrypt(email)`
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut member).await?;
    uow.commit().await?;
    // ANCHOR_END: encrypt
    Ok(())
}

#[derive(Clone, Default)]
struct Mailer(Arc<Mutex<Vec<String>>>);

impl Mailer {
    async fn send(&self, address: &str) -> Result<(), CallError> {
        self.0.lock().unwrap().push(address.to_owned());
        Ok(())
    }
}

// ANCHOR: decrypt
#[external_call(name = "members.welcome", on_unknown = repeat, handler(key = "{event.member_id}"))]
async fn welcome(
    event: &MemberJoined,
    keys: State<SubjectKeys>,
    mailer: State<Mailer>,
) -> Result<(), CallError> {
    let email = keys.decrypt(&event.email).await;
    match email.map_err(CallError::not_sent)? {
        Some(email) => mailer.send(email.expose()).await,
        None => Ok(()), // erased
    }
}
// ANCHOR_END: decrypt

// ANCHOR: erase
use outbox_runtime::dead_letters::Note;

/// The member raises it, like any other event.
#[domain_event(version = 1, name = "member.erased")]
pub struct MemberErased {
    pub member_id: String,
}

#[idempotent_handler(consumer = "members.destroy-key", key = "{event.member_id}")]
async fn destroy_key(
    event: Envelope<MemberErased>,
    _: &mut UnitOfWork<'_, Postgres>,
    keys: State<SubjectKeys>,
) -> Result<(), HandlerError> {
    let reason = format!("message {}", event.metadata.message_id);
    let note = Note::new("members", &reason).map_err(HandlerError::permanent)?;
    keys.erase_existing(&event.member_id, note).await?;
    Ok(())
}
// ANCHOR_END: erase

#[idempotent_handler(consumer = "members.search", key = "{message_id}")]
async fn add_to_search(
    event: Envelope<MemberJoined>,
    uow: &mut UnitOfWork<'_, Postgres>,
    keys: State<SubjectKeys>,
) -> anyhow::Result<()> {
    if let Some(email) = keys.decrypt(&event.email).await? {
        let sql = "INSERT INTO member_search VALUES ($1, $2) ON CONFLICT DO NOTHING";
        let insert = sqlx::query(sql).bind(&event.member_id).bind(email.expose());
        insert.execute(uow.connection().await?).await?;
    }
    Ok(())
}

#[idempotent_handler(consumer = "members.search", key = "{message_id}")]
async fn remove_from_search(
    event: Envelope<MemberErased>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let sql = "DELETE FROM member_search WHERE member_id = $1";
    let delete = sqlx::query(sql).bind(&event.member_id);
    delete.execute(uow.connection().await?).await?;
    Ok(())
}

const OLD: &str = "8f2c1be07a5d4396c1e8d20b6f47a9135e0cb7d482f61a39d7054ec2b98a6f10";
const NEW: &str = "d14a07f3928be56c03b7a1e94d2f68c5b0e39a7156fd842c1b6e90a3f7c25d48";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_member_is_welcomed_and_erased_and_the_master_key_is_rotated() -> TestResult {
    let (folder, mailer, outbox) = (tempfile::tempdir()?, Mailer::default(), outbox().await?);
    let key_store_url = &format!("sqlite:{}", folder.path().join("keys.db").display());
    let master_key_file = &folder.path().join("master.key");
    std::fs::write(master_key_file, format!("{OLD}\n"))?;
    // ANCHOR: setup
    use outbox_personal_data::{KeyStore, MasterKeys, SubjectKeys};

    let masters = MasterKeys::from_file(master_key_file)?; // or `from_env`
    let store = KeyStore::migrate(key_store_url, masters).await?;
    let keys = SubjectKeys::new(store);
    let app = App::new(outbox).state(keys.clone());
    // ANCHOR_END: setup
    let app = app.state(mailer.clone());
    let app = TestApp::start(app.select_consumers(|name| name.starts_with("members."))).await?;
    join(app.outbox(), &keys, "member-1", "ada@example.com").await?;
    join(app.outbox(), &keys, "member-2", "bob@example.com").await?;
    app.handle_all().await?;

    let mut uow = app.outbox().begin(MessageContext::new()).await?;
    let member_id = "member-1".to_owned();
    let mut member: Member = uow.get(&member_id).await?;
    member.raise(MemberErased { member_id });
    uow.save(&mut member).await?;
    uow.commit().await?;
    app.handle_all().await?;
    assert!(keys.decrypt(&member.email).await?.is_none());

    let (member_id, email) = ("member-1".to_owned(), "ada@example.com".to_owned());
    app.deliver(&envelope(MemberJoinedV1 { member_id, email }))
        .await?;
    app.handle_all().await?;
    let copies = sqlx::query_scalar("SELECT email FROM member_search");
    let copies: Vec<String> = copies.fetch_all(app.outbox().pool()).await?;
    assert_eq!(copies, ["bob@example.com"]);
    assert_eq!(mailer.0.lock().unwrap().len(), 2);

    std::fs::write(master_key_file, format!("{NEW}\n{OLD}\n"))?;
    let masters = MasterKeys::from_file(master_key_file)?; // the new key, then the old one
    let store = KeyStore::connect(key_store_url, masters).await?;
    println!("rewrapped {} keys", store.rotate().await?);
    for master in store.usage().await? {
        let (id, keys, is_unused) = (&master.id, master.keys, master.is_unused());
        println!("{id}: {keys} keys; can be removed: {is_unused}");
    }
    assert!(store.usage().await?[1].is_unused());
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_member_of_one_tenant_is_erased() -> TestResult {
    let pool = outbox().await?.pool().clone();
    let store = KeyStore::migrate_with(&pool, MasterKeys::parse(OLD)?).await?;
    // ANCHOR: existing
    let keys = SubjectKeys::new(store).existing_tenants(["blue"]);
    // ANCHOR_END: existing
    let green = keys.for_tenant("green").of("member-7").await?;
    let other = green.encrypt("bob@example.com")?;
    let keys = keys.for_tenant("blue");
    let email = keys.of("member-7").await?.encrypt("ada@example.com")?;
    let note = Note::new("dpo", "request")?;
    keys.erase_existing("member-7", note).await?;
    assert!(keys.decrypt(&email).await?.is_none());
    assert!(keys.decrypt(&other).await?.is_some());
    Ok(())
}

#[test]
fn joining_raises_an_event() -> TestResult {
    let key = test_keys!().of("member-1")?;
    let member = Member::join("member-1", &key, "ada@example.com")?;
    let joined = MemberJoined {
        member_id: "member-1".to_owned(),
        email: key.encrypt("ada@example.com")?,
    };
    assert_eq!(raised(&member), [event(joined)]);
    Ok(())
}
