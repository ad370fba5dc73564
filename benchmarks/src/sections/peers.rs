//! From the outbox to the committed effect, beside other crates. Like them, `DatabaseBroker` needs only PostgreSQL.

use std::path::Path;
use std::sync::Arc;

use anyhow::Result;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use tokio::time::Instant;

use super::end_to_end::{CONNECTIONS, start, wait_for};
use super::groups::{GROUPED, SINGLE, check_booked};
use super::inbox::{SLICES, check};
use super::relay::{Ids, insert_with};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::peers;
use crate::postgres::{Database, create_accounts, script};

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let Some(program) = &bench.peers else {
        eprintln!("skipped: no other crates; `cargo xtask bench` builds them");
        return Ok(Vec::new());
    };
    let near = bench.server.database("peers").await?;
    let (with_batches, others): (Vec<_>, _) = peers::list(program)
        .await?
        .into_iter()
        .partition(|peer| peers::has_batches(peer));
    let mut results = Vec::new();
    for (database, place) in bench.variants([
        (&near, ""),
        (&near.one_ms_away()?, ", the database is 1 ms away"),
    ]) {
        let setting = Setting {
            bench,
            program,
            database,
            place,
        };
        results.extend(setting.slices(&with_batches).await?);
        results.extend(setting.aggregates(&others).await?);
    }
    Ok(results)
}

struct Setting<'a> {
    bench: &'a Bench,
    program: &'a Path,
    database: &'a Database,
    place: &'a str,
}

impl Setting<'_> {
    async fn slices(&self, others: &[String]) -> Result<Vec<Comparison>> {
        let rows = self.bench.fixed_rows(40_000);
        // The fastest settings that we found, like those of the others.
        let options = &ConsumerOptions::new()
            .concurrency(3)
            .batch_size(1_000)
            .prefetch(4_000);
        let mut sides = vec![side("ours", || self.ours(SLICES, options, rows))];
        let mut goals = Vec::new();
        for peer in others {
            for (task, key, goal) in [
                ("keys", "an equal key", Goal::AtLeast(1.0)),
                ("effects", "a smaller key", Goal::More),
            ] {
                sides.push(side(format!("{peer} with {key}"), move || {
                    self.theirs(task, peer, rows)
                }));
                goals.push(goal);
            }
        }
        let name = format!("from the outbox to the effect, with slices{}", self.place);
        self.bench
            .measure_slow(sides)
            .await?
            .compare(name, "events/s", &goals)
    }

    async fn aggregates(&self, others: &[String]) -> Result<Vec<Comparison>> {
        let few = self.bench.fixed_rows(3_000);
        let many = self.bench.fixed_rows(20_000);
        let defaults = &ConsumerOptions::new();
        let mut sides = vec![
            side("ours", || self.ours(SINGLE, defaults, many)),
            side("ours, grouped", || self.ours(GROUPED, defaults, many)),
        ];
        sides.extend(
            others
                .iter()
                .map(|peer| side(peer, move || self.theirs("aggregates", peer, few))),
        );
        let measured = self.bench.measure_slow(sides).await?;
        let mut results = Vec::new();
        for (ours, how, goal) in [
            (0, "default options", Goal::AtLeast(2.5)),
            (1, "grouped", Goal::AtLeast(5.0)),
        ] {
            for (peer, theirs) in others.iter().zip(2..) {
                let name = format!("from the outbox to a saved aggregate, {how}{}", self.place);
                results.push(measured.compare_figures(
                    name,
                    peer,
                    "events/s",
                    goal,
                    [(ours, 0), (theirs, 0)],
                )?);
            }
        }
        Ok(results)
    }

    async fn theirs(&self, task: &str, peer: &str, rows: i64) -> Result<[f64; 1]> {
        peers::run(
            self.program,
            task,
            peer.to_owned(),
            &self.database.url(),
            rows,
        )
        .await
    }

    async fn ours(
        &self,
        consumer: &'static str,
        options: &ConsumerOptions,
        rows: i64,
    ) -> Result<[f64; 1]> {
        let pool = &self
            .bench
            .server
            .database("peers")
            .await?
            .outbox(1)
            .await?
            .pool()
            .clone();
        create_accounts(pool, 0..rows, 0).await?;
        insert_with(pool, 0, rows, rows, Ids::Ascending).await?;
        script(pool, "VACUUM ANALYZE outbox_message").await?;
        script(pool, "CHECKPOINT").await?;
        let outbox = self.database.outbox(CONNECTIONS).await?;
        let broker = Arc::new(DatabaseBroker::new(&outbox));
        // The time of the others includes their start, too.
        let started = Instant::now();
        let app = start(outbox, broker, options, move |name| name == consumer).await?;
        wait_for(|| app.counts().consumers.handled, rows.unsigned_abs()).await?;
        let seconds = started.elapsed().as_secs_f64();
        app.shutdown().await?;
        match consumer {
            SLICES => check(pool, usize::try_from(rows)?).await?,
            _ => check_booked(pool, usize::try_from(rows)?).await?,
        }
        Ok([rows as f64 / seconds])
    }
}
