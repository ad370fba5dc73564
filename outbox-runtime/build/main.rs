//! Splits each file in `src/store/<subject>/sql/` into one for each database, and adds the files in
//! `src/store/<database>/sql/`. A program includes only those of its own databases.

mod sections;

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

use sections::{DATABASES, statement_for};

const SUBJECTS: [&str; 7] = [
    "commit",
    "inbox",
    "inspect",
    "log",
    "parking",
    "upkeep",
    "workflows",
];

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
    for owner in SUBJECTS.into_iter().chain(DATABASES) {
        let folder = format!("src/store/{owner}/sql");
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
                let statement = match DATABASES.contains(&owner) {
                    true => Ok((owner == database).then(|| file.clone())),
                    false => statement_for(database, &file),
                };
                match statement {
                    Ok(None) => {}
                    Ok(Some(_)) if copy.exists() => println!(
                        "cargo::error={}: another folder has a file with this name; rename one",
                        path.display()
                    ),
                    Ok(Some(statement)) => fs::write(copy, statement)?,
                    Err(problem) => println!("cargo::error={}: {problem}", path.display()),
                }
            }
        }
    }
    Ok(())
}
