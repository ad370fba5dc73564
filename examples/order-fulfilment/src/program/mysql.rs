use anyhow::{Context, bail};
use sqlx::mysql::{MySql, MySqlConnectOptions};

use super::database::{Database, open_server};

const INVALID_URL: &str = "invalid MySQL URL; write mysql://USER:PASSWORD@HOST:PORT/DATABASE";
/// The fields of payloads that the reconciliation reads.
const FIELDS: &str = "order_id customer_id sku reason quantity amount_cents";

pub(super) async fn connect(url: &str) -> anyhow::Result<(Database, String)> {
    // The error of sqlx is left out, because it can contain the password.
    let Ok(options) = url.parse::<MySqlConnectOptions>() else {
        bail!(INVALID_URL);
    };
    let description = format!(
        "MySQL database {} at {}:{}",
        options.get_database().context(INVALID_URL)?,
        options.get_host(),
        options.get_port()
    );
    let pool = open_server::<MySql>(options, &description).await?;
    Ok((Database::MySql(pool), description))
}

/// Rewrites a query of the reconciliation for MySQL and MariaDB, so that all databases get the same checks.
pub(super) fn translate(sql: &str) -> String {
    let lines = Vec::from_iter(sql.lines().map(str::trim));
    let mut sql = lines
        .join("\n")
        .replace("AS BIGINT", "AS SIGNED")
        .replace("VALUES (", "(SELECT ")
        .replace("'),\n('", "') UNION ALL (SELECT '");
    for field in FIELDS.split(' ') {
        // A join can only index a short text. Ids are shorter than this.
        let value = format!("left(json_value(payload, '$.{field}'), 100)");
        sql = sql.replace(&format!("payload ->> '{field}'"), &value);
    }
    sql
}
