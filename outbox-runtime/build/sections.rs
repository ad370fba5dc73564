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
//! If the databases of a section differ in few lines, each such line ends with their names, as in
//! `FOR UPDATE -- only postgres, mysql`.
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
        } else if let Some(names) = &section {
            let (line, names) = restricted(line, names)?;
            if names.contains(&database) {
                statement.extend([line, "\n"]);
            }
        } else {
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

/// The line without its `-- only`, and the databases that get it.
fn restricted<'a>(line: &'a str, section: &[&'a str]) -> Result<(&'a str, Vec<&'a str>), String> {
    let Some((sql, names)) = line.rsplit_once(" -- only ").filter(|_| is_sql(line)) else {
        return Ok((line, section.to_vec()));
    };
    match heading("", names) {
        Some(names) if names.iter().all(|name| section.contains(name)) => Ok((sql, names)),
        _ => Err(format!(
            "`-- only {names}` must name databases of its section"
        )),
    }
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
