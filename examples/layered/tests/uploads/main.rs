//! The jobs that upload files. A fake store lets a test hold or fail each upload.

mod export;
mod fake;
mod unique;
