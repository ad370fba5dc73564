//! Releases with different states and timeouts.

use outbox_runtime::prelude::*;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    #[slow]
    two_releases_side_by_side_lose_nothing,
    #[slow]
    unreadable_sagas_wait_until_a_release_reads_them,
    startup_reports_what_can_not_continue,
    a_step_keeps_the_text_of_untouched_values,
);

mod old {
    use super::*;

    #[saga(id = i64, events(Counted))]
    pub struct Survey {
        pub votes: i64,
    }

    #[saga(consumer = "survey", correlate = order)]
    impl Survey {
        fn opened(_: &Opened, saga: &mut SagaContext<Self>) -> Self {
            saga.schedule(Self::OVER, HOUR);
            Self { votes: 0 }
        }

        fn voted(&mut self, _: &Voted, _: &mut SagaContext<Self>) -> Next {
            self.votes += 1;
            Next::Wait
        }

        #[timeout]
        fn over(&mut self, saga: &mut SagaContext<Self>) -> Next {
            saga.raise(Counted {
                order: saga.id(),
                votes: self.votes,
                run: String::new(),
            });
            Next::Complete
        }
    }
}

mod new {
    use super::*;

    #[saga(id = i64, events(Counted), version = 2, upcast_from = old::Survey)]
    pub struct Survey {
        answers: i64,
    }

    impl From<old::Survey> for Survey {
        fn from(old: old::Survey) -> Self {
            Self { answers: old.votes }
        }
    }

    #[saga(consumer = "survey", correlate = order)]
    impl Survey {
        fn opened(_: &Opened, saga: &mut SagaContext<Self>) -> Self {
            saga.schedule(Self::DEADLINE, HOUR);
            Self { answers: 0 }
        }

        fn voted(&mut self, _: &Voted, _: &mut SagaContext<Self>) -> Next {
            self.answers += 1;
            Next::Wait
        }

        #[timeout(renamed_from = "over")]
        fn deadline(&mut self, saga: &mut SagaContext<Self>) -> Next {
            saga.raise(Counted {
                order: saga.id(),
                votes: self.answers,
                run: String::new(),
            });
            Next::Complete
        }
    }
}

/// It has renamed the timeout without `renamed_from`.
mod careless {
    use super::*;

    #[saga(id = i64, events(Counted))]
    pub struct Survey {
        votes: i64,
    }

    #[saga(consumer = "survey", correlate = order)]
    impl Survey {
        fn opened(_: &Opened, saga: &mut SagaContext<Self>) -> Self {
            saga.schedule(Self::DEADLINE, HOUR);
            Self { votes: 0 }
        }

        fn voted(&mut self, _: &Voted, _: &mut SagaContext<Self>) -> Next {
            self.votes += 1;
            Next::Wait
        }

        #[timeout]
        fn deadline(&mut self, saga: &mut SagaContext<Self>) -> Next {
            saga.raise(Counted {
                order: saga.id(),
                votes: self.votes,
                run: String::new(),
            });
            Next::Complete
        }
    }
}

mod nested {
    use super::*;

    #[derive(serde::Serialize, serde::Deserialize)]
    pub struct Quorum {
        share: f64,
    }

    #[saga(id = i64)]
    pub struct Survey {
        votes: i64,
        quorum: Quorum,
    }

    #[saga(consumer = "survey", correlate = order)]
    impl Survey {
        fn opened(_: &Opened, _: &mut SagaContext<Self>) -> Self {
            let quorum = Quorum { share: 0.5 };
            Self { votes: 0, quorum }
        }

        fn voted(&mut self, _: &Voted, _: &mut SagaContext<Self>) -> Next {
            self.votes += 1;
            Next::Wait
        }
    }
}

const VOTES: &str =
    "SELECT CAST(sum(CAST(payload ->> 'votes' AS INTEGER)) AS BIGINT) FROM outbox_message";

async fn two_releases_side_by_side_lose_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    let [old, new] =
        ["old", "new"].map(|module| Service::start_with(&fixture.outbox, module, options()));
    // The bits of the id select the release for each of the four messages.
    for order in 0..16 {
        let release = |step: i64| if (order >> step) & 1 == 0 { &old } else { &new };
        release(0).deliver(Opened { order }).await;
        for step in 1..4 {
            release(step).deliver(Voted { order }).await;
        }
    }
    advance(&fixture, HOUR).await;
    fixture.wait_for(ENDED, 16).await;
    assert_eq!(fixture.number(PARKED).await, 0);
    assert_eq!(
        (fixture.events().await, fixture.number(VOTES).await),
        (16, 48)
    );
}

async fn a_step_keeps_the_text_of_untouched_values<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start_with(&fixture.outbox, "nested", options());
    service.deliver(Opened { order: 1 }).await;
    let state = |votes| format!(r#"{{"votes":{votes},"quorum":{{"share":0.50,"days":3}}}}"#);
    let newer = format!("UPDATE inbox_saga SET state = '{}'", state(1));
    fixture.run_sql(&newer).await;
    service.deliver(Voted { order: 1 }).await;
    let stored = fixture.texts("SELECT CAST(state AS text) FROM inbox_saga");
    assert_eq!(stored.await, [state(2)]);
}

async fn unreadable_sagas_wait_until_a_release_reads_them<DB: TestDatabase>(fixture: Fixture<DB>) {
    // Even with this policy, a timeout must not overtake a message that waits for another release.
    let policy = RetryPolicy::new().on_dead(OnDead::Continue);
    let start = |module| Service::start_with(&fixture.outbox, module, options().retry(policy));
    let old = start("old");
    old.deliver_all((0..100).map(|order| unordered(Opened { order })))
        .await;
    old.stop().await;
    let careless = start("careless");
    careless.deliver(Opened { order: 100 }).await;
    for order in 0..=100 {
        careless.deliver(Voted { order }).await;
    }
    advance(&fixture, HOUR).await;
    fixture.wait_for(ENDED, 1).await;
    fixture
        .wait_for("SELECT count(waits_behind) FROM outbox_parked", 100)
        .await;
    fixture.wait_for(DEAD, 100).await;
    assert!(causes(&fixture).await.contains("unknown timeout `over`"));
    let _new = start("new");
    fixture.wait_for(ENDED, 101).await;
    assert_eq!(fixture.number(VOTES).await, 101);
}

async fn startup_reports_what_can_not_continue<DB: TestDatabase>(fixture: Fixture<DB>) {
    let rows = "INSERT INTO inbox_saga (key, saga, id, status, state_version, timeouts) VALUES \
                ('a', 'gone', '1', 'running', 1, ''), ('b', 'order', '1', 'running', 7, 'not_paid'), \
                ('c', 'order', '2', 'running', 1, 'not_paid former'), ('d', 'order', '3', 'running', 9, ''); \
                UPDATE inbox_saga SET status = 'completed' WHERE id = '3'";
    fixture.run_sql(rows).await;
    let (log, _guard) = outbox_tests::Log::record();
    let app =
        || App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    TestApp::start(app().select_consumers(|name| name == "order"))
        .await
        .unwrap();
    let text = log.text();
    for part in [
        "no running program has this saga",
        "the state v",
        "has no timeout",
    ] {
        assert_eq!(text.matches(part).count(), 1, "{part}: {text}");
    }
    let error = TestApp::start(app()).await.unwrap_err().to_string();
    assert!(error.contains("have the same name `survey`"), "{error}");
}
