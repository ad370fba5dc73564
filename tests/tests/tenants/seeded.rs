//! Two tenants play random steps with equal ids. Each has a twin that plays the same steps with ids of its own, so both
//! must get the same answers, effects and rows.

use std::collections::BTreeMap;
use std::time::Duration;

use outbox_personal_data::{SubjectKeys, test_keys};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::jobs::JobHandle;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, TestDatabase, on_each_database, postgres};

use crate::shop::*;

on_each_database!(
    #[mysql]
    no_tenant_notices_the_other
);

/// Each tenant and its twin, with the first id of that twin.
const PAIRS: [(&str, &str, i64); 2] = [("blue", "red", 100), ("green", "gray", 200)];
const STEPS: usize = 40;
const CARTS: &str =
    "CREATE TABLE carts (owner varchar(20) NOT NULL, number bigint NOT NULL, items bigint NOT NULL,
    version bigint NOT NULL, PRIMARY KEY (owner, number));";

#[value_object(id)]
#[derive(Debug, Clone)]
pub struct CartId {
    owner: String,
    number: i64,
}

#[aggregate(table = "carts", events(ItemAdded))]
pub struct Cart {
    #[aggregate(id, embed)]
    id: CartId,
    items: i64,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
pub struct ItemAdded {
    items: i64,
}

#[idempotent_handler(consumer = "shop.items", key = "{aggregate_id}:{sequence}")]
async fn note_item<DB: Backend>(event: &ItemAdded, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, &format!("item-{}", event.items))
}

#[domain_event(version = 1)]
struct ExportWanted {}

#[idempotent_handler(consumer = "shop.export", key = "{message_id}")]
async fn export<DB: Backend>(_: &ExportWanted, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, "exported")
}

#[derive(Debug, Clone, Copy)]
enum Step {
    Place,
    AddItem,
    CancelReminder,
    CancelReport,
    Export,
    CancelExport,
    Erase,
}

struct Player<'a, DB: Backend> {
    outbox: &'a Outbox<DB>,
    keys: SubjectKeys,
    tenant: &'static str,
    /// The first part of the ids of its carts.
    owner: &'static str,
    first_id: i64,
    exports: BTreeMap<i64, JobHandle>,
    answers: Vec<String>,
}

impl<DB: Stores<Cart>> Player<'_, DB> {
    async fn play(&mut self, step: Step, number: i64) {
        let answer = self.answer(step, self.first_id + number).await.unwrap();
        self.answers.push(format!("{step:?} {number}: {answer}"));
    }

    async fn answer(
        &mut self,
        step: Step,
        order: i64,
    ) -> Result<String, Box<dyn std::error::Error>> {
        let mut uow = self.outbox.begin(of(self.tenant)).await?;
        let answer = match step {
            Step::Place => {
                let executor = place(self.outbox, of(self.tenant), order).await?;
                (executor == self.tenant).to_string()
            }
            Step::AddItem => self.add_item(&mut uow, order).await?.to_string(),
            Step::CancelReminder => uow
                .cancel_scheduled_event(&ReminderDue { order })
                .await?
                .to_string(),
            Step::CancelReport => uow
                .cancel_recurring(&ReportDue { order })
                .await?
                .to_string(),
            Step::Export => {
                uow.raise_after(ExportWanted {}, Duration::from_hours(1))?;
                self.exports.insert(order, uow.job_for("shop.export")?);
                String::new()
            }
            Step::CancelExport => match self.exports.get(&order) {
                Some(job) => format!("{:?}", uow.cancel_job(job).await?),
                None => String::new(),
            },
            Step::Erase => {
                let keys = self.keys.for_tenant(uow.tenant());
                let was_erased = keys.is_erased(order).await?;
                keys.erase(order, Note::new("dpo", "request")?).await?;
                was_erased.to_string()
            }
        };
        uow.commit().await?;
        Ok(answer)
    }

    async fn add_item(&self, uow: &mut UnitOfWork<'_, DB>, number: i64) -> Result<i64> {
        let id = CartId {
            owner: self.owner.to_owned(),
            number,
        };
        if uow.find::<Cart>(&id).await?.is_none() {
            let root = AggregateRoot::new();
            uow.add(&mut Cart {
                id: id.clone(),
                items: 0,
                root,
            })
            .await?;
        }
        let add = |cart: &mut Cart| {
            cart.items += 1;
            cart.raise(ItemAdded { items: cart.items });
            Ok(cart.items)
        };
        uow.update(&id, add).await?
    }
}

/// With `has_schemas`, even the ids of the aggregates are equal.
async fn play<DB: Stores<Cart>>(outbox: Outbox<DB>, has_schemas: bool) {
    // The reports are due on the next day.
    let start = time::OffsetDateTime::from_unix_timestamp(1_835_308_800).unwrap();
    let app = TestApp::start_at(app(&outbox), start).await.unwrap();
    let keys = test_keys!().subject_keys();
    let mut pairs = PAIRS.map(|(tenant, twin, first_id)| {
        [(tenant, 0), (twin, first_id)].map(|(tenant, first_id)| Player {
            outbox: &outbox,
            keys: keys.clone(),
            tenant,
            owner: if has_schemas { "shop" } else { tenant },
            first_id,
            exports: BTreeMap::new(),
            answers: Vec::new(),
        })
    });
    let mut random = outbox_test_support::rng();
    let kinds = {
        use Step::*;
        [
            Place,
            Place,
            AddItem,
            CancelReminder,
            CancelReport,
            Export,
            CancelExport,
            Erase,
        ]
    };
    for _ in 0..STEPS {
        let step = random.choice(kinds).unwrap();
        let number = random.i64(1..=2);
        for player in &mut pairs[random.usize(..2)] {
            player.play(step, number).await;
        }
        if random.bool() {
            app.handle_all().await.unwrap();
        }
    }
    for player in pairs.iter_mut().flatten() {
        for step in [Step::Place, Step::AddItem, Step::Export, Step::Erase] {
            player.play(step, 3).await;
        }
    }
    app.handle_all().await.unwrap();
    app.advance(3 * DAY).await.unwrap();
    app.handle_all().await.unwrap();
    for [player, twin] in pairs {
        assert_eq!(player.answers, twin.answers);
        assert!(player.answers.contains(&"Place 3: true".to_owned()));
        let own = effects(&app, player.tenant);
        assert_eq!(own, effects(&app, twin.tenant));
        for effect in "charged exported invoiced item-1 refunded reminded reported".split(' ') {
            assert!(own.contains(effect), "{effect} in {own}");
        }
    }
    assert_eq!(effects(&app, ""), "");
}

async fn no_tenant_notices_the_other<DB: TestDatabase + Stores<Cart>>(fixture: Fixture<DB>) {
    fixture.run_sql(CARTS).await;
    play(outbox(&fixture, tenants()), false).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn no_tenant_notices_the_other_under_row_level_security() {
    let fixture = postgres().await;
    let policy = "ALTER TABLE carts ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
        CREATE POLICY own_rows ON carts USING (owner = current_setting('app.tenant'))";
    fixture.run_sql(&[CARTS, policy].concat()).await;
    play(outbox(&fixture, tenants().setting("app.tenant")), false).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn no_tenant_notices_the_other_in_its_own_schema() {
    let fixture = postgres().await;
    for tenant in PAIRS.iter().flat_map(|&(tenant, twin, _)| [tenant, twin]) {
        let schema = format!(
            "BEGIN; CREATE SCHEMA t_{tenant}; SET LOCAL search_path = t_{tenant}; {CARTS} COMMIT"
        );
        fixture.run_sql(&schema).await;
    }
    let builder = Outbox::builder("test", fixture.pool.clone()).schema("public");
    let outbox = builder.tenants(tenants().schemas("t_", "blue")).build();
    play(outbox.unwrap(), true).await;
}
