//! Value objects with `check`, in each place where they can be stored.

mod json;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, begin, count, get, save};

on_each_database!(
    a_row_that_breaks_a_rule_is_not_loaded,
    a_value_that_breaks_its_rule_is_not_stored,
);

#[value_object(check = Self::check)]
#[derive(Debug, Clone, PartialEq)]
pub struct Period {
    since: i64,
    until: i64,
}

impl Period {
    fn check(&self) -> Result<(), String> {
        (self.since <= self.until).ok_or_else(|| format!("secret {self:?}"))
    }
}

#[value_object(check = has_letters)]
#[derive(Debug, Clone, PartialEq)]
pub struct Holder(String);

fn has_letters(holder: &Holder) -> Result<(), &str> {
    holder.0.chars().all(char::is_alphabetic).ok_or(&holder.0)
}

#[value_object(check = Self::check)]
#[derive(Debug, Clone, PartialEq)]
pub enum Excess {
    Waived,
    Share { percent: i64 },
}

impl Excess {
    fn check(&self) -> Result<(), ()> {
        (!matches!(self, Self::Share { percent: 101.. })).ok_or(())
    }
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Grace {
    #[value_object(embed)]
    days: Period,
}

#[value_object(id, check = Self::check)]
#[derive(Debug, Clone, PartialEq)]
pub struct ClauseId {
    chapter: i64,
    number: i64,
}

impl ClauseId {
    fn check(&self) -> Result<(), ()> {
        (self.number / 100 == self.chapter).ok_or(())
    }
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Clause {
    #[entity(id, embed)]
    id: ClauseId,
    #[entity(embed)]
    term: Period,
}

#[aggregate]
#[derive(Debug)]
pub struct Treaty {
    #[aggregate(id, embed)]
    id: ClauseId,
    holder: Holder,
    #[aggregate(embed)]
    term: Period,
    #[aggregate(embed)]
    grace: Option<Grace>,
    #[aggregate(embed)]
    excess: Excess,
    #[aggregate(json)]
    history: Vec<Period>,
    #[aggregate(children = "treaty_clause", position = "place")]
    #[aggregate(parent = ["treaty_chapter", "treaty_number"])]
    clauses: Vec<Clause>,
    #[aggregate(children = "treaty_signer", position = "place")]
    #[aggregate(parent = ["treaty_chapter", "treaty_number"])]
    signers: Vec<Holder>,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
#[derive(Debug, PartialEq)]
struct TreatyRenewed {
    term: Period,
}

const ID: ClauseId = ClauseId {
    chapter: 1,
    number: 101,
};
const VALID: Period = Period { since: 1, until: 2 };
const REVERSED: Period = Period { since: 2, until: 1 };

async fn create<DB: TestDatabase + Stores<Treaty>>(fixture: &Fixture<DB>) {
    fixture.run_sql(&fixture.outbox.table_sql::<Treaty>()).await;
    let mut treaty = Treaty {
        id: ID,
        holder: Holder("Ada".into()),
        term: VALID,
        grace: Some(Grace { days: VALID }),
        excess: Excess::Share { percent: 10 },
        history: vec![VALID],
        clauses: vec![Clause {
            id: ID,
            term: VALID,
        }],
        signers: vec![Holder("Grace".into())],
        root: AggregateRoot::new(),
    };
    add(fixture, &mut treaty).await.unwrap();
}

async fn check<DB: TestDatabase + Stores<Treaty>>(fixture: &Fixture<DB>) -> String {
    let rule = |_: &Treaty| Ok(());
    let check = fixture.outbox.check_aggregates(MessageContext::new(), rule);
    check.await.unwrap().to_string()
}

async fn a_row_that_breaks_a_rule_is_not_loaded<DB: TestDatabase + Stores<Treaty>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let refusal = |name| format!("the `check` of `{name}` refuses the value");
    let in_json = "invalid value at `[0]`: expected a `Period` that follows its rule".to_owned();
    let reversed = r#"'[{"since":2,"until":1}]'"#;
    for (table, column, broken, valid, reason) in [
        (
            "treaty",
            "holder",
            "'top secret'",
            "'Ada'",
            refusal("Holder"),
        ),
        ("treaty", "term_since", "3", "1", refusal("Period")),
        ("treaty", "grace_days_since", "3", "1", refusal("Period")),
        ("treaty", "excess_percent", "101", "10", refusal("Excess")),
        ("treaty", "history", reversed, "'[]'", in_json),
        ("treaty_clause", "chapter", "2", "1", refusal("ClauseId")),
        ("treaty_clause", "term_since", "3", "1", refusal("Period")),
        (
            "treaty_signer",
            "holder",
            "'top secret'",
            "'Ada'",
            refusal("Holder"),
        ),
    ] {
        let set = |value| format!("UPDATE {table} SET {column} = {value}");
        fixture.run_sql(&set(broken)).await;
        let error = get::<Treaty, _>(&fixture, &ID).await.unwrap_err();
        let causes =
            std::iter::successors(Some(&error as &dyn std::error::Error), |one| one.source());
        let text = Vec::from_iter(causes.map(ToString::to_string)).join(": ");
        let expected = format!("{reason} (Treaty 1/101, table `{table}`)");
        assert!(text.contains(&expected), "{column}: {text}");
        assert!(!format!("{text} {error:?}").contains("secret"), "{error:?}");

        let report = check(&fixture).await;
        let reason = reason.replace("[0]", "[..]");
        assert!(report.contains(&reason), "{column}: {report}");
        assert!(!report.contains("secret"), "{report}");
        fixture.run_sql(&set(valid)).await;
    }
    let absent = "UPDATE treaty SET grace_days_since = NULL, grace_days_until = NULL";
    fixture.run_sql(absent).await;
    let loaded: Treaty = get(&fixture, &ID).await.unwrap();
    assert_eq!((loaded.term, loaded.grace), (VALID, None));

    let broken_id =
        "DELETE FROM treaty_clause; DELETE FROM treaty_signer; UPDATE treaty SET chapter = 2";
    fixture.run_sql(broken_id).await;
    let report = check(&fixture).await;
    assert!(report.contains(&refusal("ClauseId")), "{report}");
}

async fn a_value_that_breaks_its_rule_is_not_stored<DB: TestDatabase + Stores<Treaty>>(
    fixture: Fixture<DB>,
) {
    type Change = fn(&mut Treaty);
    create(&fixture).await;
    let in_column = |name| {
        format!(
            "the value object `{name}` of Treaty can't be stored in a column: it can't be deserialized: \
             its `check` refuses the value"
        )
    };
    let in_json = "invalid value at `[1]`: expected a `Period` that follows its rule".to_owned();
    let changes: [(String, Change); 8] = [
        (in_column("Holder"), |it| it.holder.0 = "top secret".into()),
        (in_column("Period"), |it| it.term = REVERSED),
        (in_column("Period"), |it| {
            it.grace = Some(Grace { days: REVERSED })
        }),
        (in_column("Excess"), |it| {
            it.excess = Excess::Share { percent: 101 }
        }),
        (in_json, |it| it.history.push(REVERSED)),
        (in_column("ClauseId"), |it| it.clauses[0].id.chapter = 2),
        (in_column("Period"), |it| it.clauses[0].term = REVERSED),
        (in_column("Holder"), |it| {
            it.signers.push(Holder("top secret".into()))
        }),
    ];
    for (reason, change) in changes {
        let mut loaded = get(&fixture, &ID).await.unwrap();
        change(&mut loaded);
        let error = save(&fixture, &mut loaded).await.unwrap_err();
        assert!(matches!(error, Error::Unstorable(_)), "{error:?}");
        let text = format!("{error} {error:?}");
        assert!(text.contains(&reason) && !text.contains("secret"), "{text}");
    }
    assert_eq!(count(&fixture, "treaty WHERE version = 1").await, 1);

    let mut uow = begin(&fixture).await;
    let error = uow.raise(TreatyRenewed { term: REVERSED }).unwrap_err();
    assert!(matches!(error, Error::Unstorable(_)), "{error:?}");
    let reason = "invalid value at `term`: expected a `Period` that follows its rule";
    assert!(error.to_string().contains(reason), "{error}");
}
