//! The file of a statement: comments that describe its arguments, and then a section for each database.
//!
//! ```sql
//! -- $1 saga. Returns its keys.
//!
//! -- on postgres, sqlite
//! SELECT key FROM inbox_saga WHERE saga = $1
//!
//! -- on mysql
//! SELECT `key` FROM inbox_saga WHERE saga = ?1
//! ```
//!
//! For SQLite and MySQL, each `$1` becomes `?1`, also in quotes. They get a list as JSON, and a duration in
//! milliseconds. PostgreSQL gets an array, and seconds.

pub(crate) const DATABASES: [&str; 3] = ["postgres", "sqlite", "mysql"];

/// The first comments of the file and the section of the database, or what is wrong with the file.
pub(crate) fn statement_for(database: &str, file: &str) -> Result<String, String> {
    let mut statement = String::new();
    let (mut section, mut count) = (None, 0);
    for line in file.lines().filter(|line| !line.trim().is_empty()) {
        if let Some(names) = heading(line) {
            count += usize::from(names.contains(&database));
            section = Some(names);
        } else if section.is_none() && is_sql(line) {
            return Err(format!(
                "SQL before the first section; add a line such as `-- on {database}`"
            ));
        } else if section
            .as_ref()
            .is_none_or(|names| names.contains(&database))
        {
            statement.extend([line, "\n"]);
        }
    }
    if count != 1 || !statement.lines().any(is_sql) {
        return Err(format!(
            "write exactly one section `-- on {database}`, with its SQL"
        ));
    }
    if database != "postgres" {
        for digit in 1..=9 {
            statement = statement.replace(&format!("${digit}"), &format!("?{digit}"));
        }
    }
    Ok(statement)
}

fn heading(line: &str) -> Option<Vec<&str>> {
    let names = line.strip_prefix("-- on ")?.split(',').map(str::trim);
    names
        .map(|name| DATABASES.contains(&name).then_some(name))
        .collect()
}

fn is_sql(line: &str) -> bool {
    !line.trim_start().starts_with("--")
}
