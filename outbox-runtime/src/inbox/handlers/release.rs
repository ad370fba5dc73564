use std::fs::File;
use std::hash::{DefaultHasher, Hasher};
use std::{env, io};

use tokio::task::spawn_blocking;

/// Identifies the release of this program by a hash of its executable. Returns `None` if the file can't be read.
pub(crate) async fn hash_executable() -> Option<String> {
    spawn_blocking(hash).await.ok()?.ok()
}

fn hash() -> io::Result<String> {
    // On Linux, this link still works after the next release has replaced the file.
    let own = File::open("/proc/self/exe");
    let mut file = own.or_else(|_| File::open(env::current_exe()?))?;
    let mut writer = HashWriter(DefaultHasher::new());
    io::copy(&mut file, &mut writer)?;
    Ok(format!("{:016x}", writer.0.finish()))
}

struct HashWriter(DefaultHasher);

impl io::Write for HashWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_program_has_the_same_hash_each_time() {
        let hash = hash_executable().await;
        assert_eq!(hash.as_ref().map(String::len), Some(16));
        assert_eq!(hash, hash_executable().await);
    }
}
