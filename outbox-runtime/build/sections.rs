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
//!
//! If a database does not need the statement, a line such as `-- not on postgres` stands in the place of its section.

pub(crate) const DATABASES: [&str; 3] = ["postgres", "sqlite", "mysql"];

/// The first comments of the file and the section of the database, or what is wrong with the file. `None` if the
/// database does not need the statement.
pub(crate) fn statement_for(database: &str, file: &str) -> Result<Option<String>, String> {
    let mut statement = String::new();
    let (mut section, mut count, mut is_needed) = (None, 0, true);
    for line in file.lines().filter(|line| !line.trim().is_empty()) {
        if let Some(names) = heading("-- on ", line) {
            count += usize::from(names.contains(&database));
            section = Some(names);
        } else if let Some(names) = heading("-- not on ", line) {
            is_needed &= !names.contains(&database);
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
    if !is_needed {
        return match count {
            0 => Ok(None),
            _ => Err(format!(
                "remove `-- on {database}` or `-- not on {database}`"
            )),
        };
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
    Ok(Some(statement))
}

fn heading<'a>(start: &str, line: &'a str) -> Option<Vec<&'a str>> {
    let names = line.strip_prefix(start)?.split(',').map(str::trim);
    names
        .map(|name| DATABASES.contains(&name).then_some(name))
        .collect()
}

fn is_sql(line: &str) -> bool {
    !line.trim_start().starts_with("--")
}
