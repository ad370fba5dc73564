use std::io::{ErrorKind, Write};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use order_fulfilment::Limits;
use order_fulfilment::order_file::{self, OrderFile};
use order_fulfilment::order_placer::OrderPlacer;
use order_fulfilment::reconciliation::{self, Figures};
use outbox_runtime::app::{App, RunningApp};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::Pool;

use super::args::Args;
use super::database::{Database, ProgramDb, Progress};
use super::duplicating_broker::DuplicatingBroker;
use super::payment_process::{self, PaymentProcess};
use super::progress::ProgressBars;
use super::report::{Report, ThisRun};
use super::restarting_relay::RestartingRelay;

/// The minimum interval between two progress queries.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// After a slow query, the program waits this many times its duration.
const POLL_BACKOFF: u32 = 20;

/// Runs the program. Returns `false` if a check fails.
pub(crate) async fn run(args: Args) -> anyhow::Result<bool> {
    if let Some(book) = &args.serve_payments {
        payment_process::serve(book, args.credit_cents).await?;
        return Ok(true);
    }
    if args.console {
        super::console::run().await?;
        return Ok(true);
    }
    let order_file = match &args.orders {
        Some(path) => order_file::read(path)?,
        None => order_file::parse("the included sample", order_file::SAMPLE.as_bytes())?,
    };
    let (database, description) = Database::connect(&args.database).await?;
    let bars = ProgressBars::new(order_file.orders.len(), args.json);
    for rejected in &order_file.rejected {
        bars.print_line(&format!("rejected: {rejected}"));
    }
    bars.print_line(&format!(
        "{} orders, {description}",
        order_file.orders.len()
    ));
    let program = Program {
        args,
        order_file,
        database: description,
        book_folder: database.book_folder(),
        bars,
    };
    match database {
        Database::Sqlite(pool) => program.fulfil(pool).await,
        Database::Postgres(pool) => program.fulfil(pool).await,
        #[cfg(feature = "mysql")]
        Database::MySql(pool) => program.fulfil(pool).await,
    }
}

struct Program {
    args: Args,
    order_file: OrderFile,
    /// The description of the database.
    database: String,
    book_folder: PathBuf,
    bars: ProgressBars,
}

impl Program {
    async fn fulfil<DB: ProgramDb>(mut self, pool: Pool<DB>) -> anyhow::Result<bool> {
        let outbox = Outbox::new("order-fulfilment", pool.clone());
        outbox
            .migrate()
            .await
            .context("can't create the outbox tables")?;
        DB::create_tables(&pool)
            .await
            .context("can't create the tables of the contexts")?;

        let book_id = DB::book_id(&pool)
            .await
            .context("can't read the id of the payment server's book")?;
        let book = self.book_folder.join(format!("payments-{book_id}.jsonl"));
        let (_process, payments) = PaymentProcess::start(&book, self.args.credit_cents)?;
        self.bars
            .print_line(&format!("book of the payment server: {}", book.display()));

        // Short delays, so that the program ends soon after a failed payment. A service would use the defaults.
        let max_delay = Duration::from_millis(500);
        let consuming = ConsumerOptions::new()
            .backoff(Backoff::new(Duration::from_millis(100), max_delay))
            .poll_interval(max_delay);

        // The consumers and the relay are two apps, so that only the relay can be killed. A service has one app for both.
        let broker = Arc::new(DuplicatingBroker::new(self.args.duplicates, self.args.seed));
        let consumers = App::new(outbox.clone())
            .subscriber(Arc::clone(&broker))
            .state(Limits {
                opening_stock: self.args.opening_stock,
            })
            .state(payments.clone())
            .consumer_options(consuming)
            .without_relay()
            .start()
            .await?;
        let mut relay = RestartingRelay::start(
            outbox.clone(),
            Arc::clone(&broker),
            self.args.relay_restarts.into(),
        )
        .await?;

        let placer = OrderPlacer::new(self.args.late_every);
        let (rejected, end) = tokio::try_join!(
            placer.place_all(&outbox, &self.order_file.orders),
            self.watch(&pool, &placer, &consumers, &mut relay),
        )?;
        self.bars.finish();
        if let End::Stalled(reason) = end {
            self.bars.print_line(&reason);
        }
        for line in &rejected {
            self.bars.print_line(&format!("rejected: {line}"));
        }

        let (figures, confirmed) = tokio::try_join!(
            DB::figures(&pool, reconciliation::SQL),
            DB::figures(&pool, reconciliation::CONFIRMED_SQL),
        )
        .context("can't read the figures for the report")?;
        let figures = Figures::new(figures, confirmed, payments.book().await?);
        let this_run = ThisRun {
            orders_read: self.order_file.orders.len() + self.order_file.rejected.len(),
            orders_rejected: self.order_file.rejected.len() + rejected.len(),
            orders_placed: placer.placed(),
            orders_already_placed: placer.already_placed(),
            messages_published: broker.published(),
            messages_repeated_on_purpose: broker.repeated(),
            duplicates_absorbed: consumers.counts().consumers.duplicates,
            relay_restarts: relay.restarts(),
        };
        // The next run would process unfinished messages.
        for result in [relay.stop().await, consumers.shutdown().await] {
            if let Err(error) = result {
                self.bars.print_line(&error.to_string());
            }
        }
        self.order_file.rejected.extend(rejected);
        let report = Report::new(self.database, this_run, self.order_file.rejected, &figures)?;
        print(&report.print(self.args.json)?)?;
        Ok(report.is_balanced())
    }

    /// Waits until all orders are finished, and restarts the relay in the meantime.
    async fn watch<DB: ProgramDb>(
        &self,
        pool: &Pool<DB>,
        placer: &OrderPlacer,
        consumers: &RunningApp,
        relay: &mut RestartingRelay<DB>,
    ) -> anyhow::Result<End> {
        let start = progress(pool).await?;
        let mut last = start;
        let mut moved_at = Instant::now();
        let mut interval = POLL_INTERVAL;
        loop {
            tokio::time::sleep(interval).await;
            // Read first. Otherwise, the progress could lack an order that is placed during the query.
            let are_all_placed = placer.is_done();
            let query_start = Instant::now();
            let now = progress(pool).await?;
            interval = POLL_INTERVAL.max(query_start.elapsed() * POLL_BACKOFF);
            self.bars.show(placer, now);

            let new_orders =
                (self.order_file.orders.len() as u64).saturating_sub(placer.already_placed());
            let total = new_orders + (start.orders - start.finished).unsigned_abs();
            let finished = (now.finished - start.finished).unsigned_abs();
            let restarted = relay.restart_if_due(finished, total).await?;
            if restarted {
                self.bars.print_line("the relay was killed and restarted");
            } else if are_all_placed && now.is_drained() {
                return Ok(End::Drained);
            }
            if now != last {
                (last, moved_at) = (now, Instant::now());
            } else if moved_at.elapsed() > Duration::from_secs(self.args.timeout) {
                let reason = format!(
                    "no progress for {} s: {} of {} events are handled, {} of {} are published; consumers: {}; relay: {}",
                    self.args.timeout,
                    now.handled,
                    now.to_handle,
                    now.published,
                    now.events,
                    consumers.health().get(),
                    relay.health(),
                );
                if !placer.is_done() {
                    bail!(reason);
                }
                return Ok(End::Stalled(reason));
            }
        }
    }
}

/// Why the program stopped waiting.
enum End {
    /// All events are published and handled.
    Drained,
    /// There is no progress, for this reason.
    Stalled(String),
}

fn print(text: &str) -> anyhow::Result<()> {
    match writeln!(std::io::stdout(), "{text}") {
        // A reader such as `head` closes the pipe early.
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        result => result.context("can't write the report to standard output"),
    }
}

async fn progress<DB: ProgramDb>(pool: &Pool<DB>) -> anyhow::Result<Progress> {
    DB::progress(pool).await.context("can't read the progress")
}
