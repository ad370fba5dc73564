use std::path::PathBuf;

use clap::Parser;
use order_fulfilment::Limits;
use order_fulfilment::order_placer::OrderPlacer;
use order_fulfilment::payment_server::PaymentServer;

/// Fulfils the orders of a CSV file with events between three bounded contexts, and checks the result.
///
/// Exit code: 0 if all checks succeed, 1 if a check fails, 2 after an error such as an invalid file or an
/// unreachable database.
#[derive(Debug, Parser)]
#[command(name = "order-fulfilment", version)]
pub(crate) struct Args {
    /// The orders: a CSV file, or `-` for standard input [default: the included sample of 500 orders]
    ///
    /// The header contains the columns order_id, customer_id, sku, quantity and unit_price_cents, in any order. Each
    /// line is an order.
    #[arg(long, value_name = "FILE|-")]
    pub(crate) orders: Option<PathBuf>,

    /// The database: an SQLite file, which is created if necessary, or a postgres:// URL
    #[arg(long, value_name = "FILE|URL", default_value = "order-fulfilment.db")]
    pub(crate) database: String,

    /// Share of messages that the broker delivers twice, from 0 to 1
    #[arg(long, value_name = "SHARE", default_value_t = 0.2, value_parser = share, allow_negative_numbers = true)]
    pub(crate) duplicates: f64,

    /// Number of times that the relay is killed and restarted
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(..=100))]
    pub(crate) relay_restarts: u32,

    /// Give the order in every Nth line a payment deadline that is too short; 0 turns this off
    #[arg(long, value_name = "N", default_value_t = OrderPlacer::DEFAULT_LATE_EVERY)]
    pub(crate) late_every: usize,

    /// Initial number of pieces of each product
    #[arg(long, value_name = "PIECES", default_value_t = Limits::default().opening_stock, value_parser = clap::value_parser!(i64).range(0..=1_000_000_000))]
    pub(crate) opening_stock: i64,

    /// Credit limit of each customer at the payment server
    #[arg(long, value_name = "CENTS", default_value_t = PaymentServer::DEFAULT_CREDIT_CENTS, value_parser = clap::value_parser!(i64).range(0..=1_000_000_000_000))]
    pub(crate) credit_cents: i64,

    /// Seed for the choice of messages that are delivered twice
    #[arg(long, default_value_t = 1)]
    pub(crate) seed: u64,

    /// Print the report as JSON
    #[arg(long)]
    pub(crate) json: bool,

    /// Stop if there is no progress for this time
    #[arg(long, value_name = "SECONDS", default_value_t = 60, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    pub(crate) timeout: u64,

    /// Run the contexts as three services in which some orders are stuck, and serve the web console
    #[arg(long, exclusive = true)]
    pub(crate) console: bool,

    /// Run only the payment server, with this book; the program starts itself with this option
    #[arg(long, value_name = "FILE", hide = true)]
    pub(crate) serve_payments: Option<PathBuf>,
}

fn share(text: &str) -> Result<f64, String> {
    match text.parse() {
        Ok(share) if (0.0..=1.0).contains(&share) => Ok(share),
        _ => Err("must be a number from 0 to 1".to_owned()),
    }
}
