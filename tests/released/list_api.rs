//! Prints the public API in a JSON file of rustdoc, one item in each line.

use anyhow::{Context, Result};

fn main() -> Result<()> {
    let file = std::env::args_os().nth(1).context("usage: list_api FILE")?;
    let api = public_api::Builder::from_rustdoc_json(file)
        .omit_blanket_impls(true)
        .build()
        .context(
            "this version of `public-api` may not fit the compiler; change it in Cargo.toml",
        )?;
    print!("{api}");
    Ok(())
}
