//! Splits each file in `src/store/<subject>/sql/` into one for each database. A program includes only those of its own.

mod sections;

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

use sections::{DATABASES, statement_for};

const SUBJECTS: [&str; 6] = ["inbox", "inspect", "log", "parking", "upkeep", "workflows"];

fn main() -> Result<(), Box<dyn Error>> {
    // For `app/precompiled.rs`.
    println!("cargo::rustc-check-cfg=cfg(unoptimized)");
    if env::var_os("OPT_LEVEL").is_some_and(|level| level == "0") {
        println!("cargo::rustc-cfg=unoptimized");
    }
    let output = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?);
    for database in DATABASES {
        // The copy of a removed file would hide that it is missing.
        let folder = output.join(database);
        if folder.exists() {
            fs::remove_dir_all(&folder)?;
        }
        fs::create_dir(folder)?;
    }
    for subject in SUBJECTS {
        let folder = format!("src/store/{subject}/sql");
        println!("cargo::rerun-if-changed={folder}");
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            let (path, name) = (entry.path(), entry.file_name());
            let is_hidden = name.as_encoded_bytes().starts_with(b".");
            if is_hidden || path.extension().is_none_or(|end| end != "sql") {
                continue;
            }
            let file = fs::read_to_string(&path)?;
            for database in DATABASES {
                let copy = output.join(database).join(&name);
                let statement = match copy.exists() {
                    true => Err("another subject has a file with this name; rename one".to_owned()),
                    false => statement_for(database, &file),
                };
                match statement {
                    Ok(statement) => fs::write(copy, statement)?,
                    Err(problem) => println!("cargo::error={}: {problem}", path.display()),
                }
            }
        }
    }
    Ok(())
}
