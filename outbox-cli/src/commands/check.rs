use std::sync::Arc;

use anyhow::Result;
use futures_util::future::join_all;
use indicatif::{HumanBytes, HumanCount};
use outbox_runtime::Error;
use outbox_runtime::broker::{Broker, BrokerFinding, BrokerOptions};
use outbox_runtime::inspect::{DatabaseCheck, Finding, TableSize};
use serde::Serialize;

use crate::args::BrokerArgs;
use crate::database::Database;
use crate::database::other_outboxes::{OWN, OtherOutboxes};
use crate::errors::{broker_failed, in_time};
use crate::output::{Report, Severity, Text, duration, or_dash};
use crate::session::{PerDatabase, Session};

const SHOWN_TABLES: usize = 5;

#[derive(clap::Args)]
#[command(
    after_help = "It repairs nothing. If the database has reused log ids, it can store the incident `reused_ids`.
Privileges and settings are those of the user in the URL.
Exit codes: 0 no problems, 1 warnings, 2 a critical problem."
)]
pub(crate) struct Args {
    #[command(flatten)]
    broker: BrokerArgs,
}

#[derive(Serialize)]
struct Checks {
    #[serde(flatten)]
    databases: PerDatabase<DatabaseCheck>,
    broker: Option<BrokerReport>,
}

#[derive(Default, Serialize)]
struct BrokerReport {
    max_message_bytes: Option<u64>,
    findings: Vec<Finding>,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let databases = session.each(check_database).await?;
        let mut report = None;
        for broker in self.brokers(session).await? {
            let report: &mut BrokerReport = report.get_or_insert_default();
            report.add(&*broker).await;
        }
        session.print(&Checks {
            databases,
            broker: report,
        })
    }

    /// The broker with each routing of the databases. One that can't be read has its own finding.
    async fn brokers(&self, session: &Session) -> Result<Vec<Arc<dyn Broker>>> {
        let opened = session
            .databases()?
            .iter()
            .map(|database| self.broker.open_for(database));
        let mut brokers: Vec<Arc<dyn Broker>> = Vec::new();
        for broker in join_all(opened).await.into_iter().flatten().flatten() {
            if brokers
                .iter()
                .all(|known| known.routing() != broker.routing())
            {
                brokers.push(broker);
            }
        }
        if brokers.is_empty() {
            brokers.extend(
                self.broker
                    .open(BrokerOptions::new().declare(false), None)?,
            );
        }
        Ok(brokers)
    }
}

async fn check_database(database: &Database) -> Result<DatabaseCheck> {
    let outbox = database.connect().await?;
    let mut check = in_time(outbox.check_database()).await?;
    let others = OtherOutboxes::find(&outbox).await;
    let checked = in_time(async { anyhow::Ok(outbox.check_migrations().await) }).await;
    if let Ok(Err(Error::NotMigrated { found: 0, .. })) = checked
        && let Some(remedy) = others.remedy_for_missing_tables()
        && let Some(finding) = (check.findings.iter_mut()).find(|one| one.code == "not_migrated")
    {
        finding.remedy = remedy;
    }
    if !others.own.is_empty() {
        // The check names each schema with outbox tables, whatever their service.
        check.findings.retain(|one| one.code != OWN);
        check.findings.extend(others.own);
    }
    Ok(check)
}

impl BrokerReport {
    async fn add(&mut self, broker: &dyn Broker) {
        let finding = |one: BrokerFinding| match one.is_critical {
            true => Finding::critical("broker", one.problem, one.remedy),
            false => Finding::warning("broker", one.problem, one.remedy),
        };
        let findings = match in_time(broker.check()).await {
            Ok(check) => {
                let limits = self
                    .max_message_bytes
                    .into_iter()
                    .chain(check.max_message_bytes);
                self.max_message_bytes = limits.min();
                check.findings.into_iter().map(finding).collect()
            }
            Err(error) => vec![broker_failed(&error)],
        };
        for finding in findings {
            if !self.findings.contains(&finding) {
                self.findings.push(finding);
            }
        }
    }
}

impl Report for Checks {
    fn write(&self, text: &mut Text) {
        if self.broker.is_some() {
            text.heading("Databases");
        }
        self.databases.write(text);
        if let Some(broker) = &self.broker {
            text.heading("Broker");
            text.findings(&broker.findings);
            if let Some(bytes) = broker.max_message_bytes {
                text.line(format!("maximum message size: {}", HumanBytes(bytes)));
            }
        }
    }

    fn severity(&self) -> Severity {
        let broker = self.broker.as_ref().map(|one| Severity::of(&one.findings));
        self.databases.severity().max(broker.unwrap_or_default())
    }
}

impl Report for DatabaseCheck {
    fn write(&self, text: &mut Text) {
        text.findings(&self.findings);
        text.line("");
        text.fields([
            ("server", or_dash(self.server.as_ref())),
            ("clock offset", or_dash(self.clock_offset.map(duration))),
            ("broker", or_dash(self.broker)),
            (
                "retention",
                (self.retention.clone())
                    .unwrap_or_else(|| "none stored; the default is 30 days, and inbox keys without the message id stay".to_owned()),
            ),
        ]);
        let row = |table: &TableSize| {
            [
                table.name.clone(),
                HumanBytes(table.bytes).to_string(),
                or_dash(table.rows.map(HumanCount)),
            ]
        };
        if !self.tables.is_empty() {
            text.line("");
            let rows = self.tables.iter().take(SHOWN_TABLES).map(row);
            text.table(["largest tables", "size", "estimated rows"], rows);
        }
    }

    fn severity(&self) -> Severity {
        Severity::of(&self.findings)
    }
}
