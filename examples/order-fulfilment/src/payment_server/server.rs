use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::net::SocketAddr;
use std::ops::Range;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context;
use tokio::io::AsyncWriteExt;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::spawn_blocking;

use super::book::Book;
use super::protocol::{Request, json_line, receive};

/// The delay of each response in milliseconds.
const DELAY: Range<u64> = 10..60;

/// The payment server. Its book is a file with a line of JSON for each transfer, so it survives a kill.
#[derive(Debug)]
pub struct PaymentServer {
    listener: TcpListener,
    book: Arc<Mutex<BookFile>>,
}

impl PaymentServer {
    /// With this credit limit, some orders of the sample are declined.
    pub const DEFAULT_CREDIT_CENTS: i64 = 400_000;

    /// Opens or creates the book, and listens at `HOST:PORT`. `credit_cents` is the credit limit of each customer.
    pub async fn bind(address: &str, book: &Path, credit_cents: i64) -> anyhow::Result<Self> {
        let listener = TcpListener::bind(address).await;
        let listener = listener.with_context(|| format!("can't listen at {address}"))?;
        let file = File::options()
            .read(true)
            .append(true)
            .create(true)
            .open(book);
        let book = BookFile {
            file: file.with_context(|| format!("can't open the book {}", book.display()))?,
            offset: 0,
            book: Book::default(),
            credit_cents,
        };
        Ok(Self {
            listener,
            book: Arc::new(Mutex::new(book)),
        })
    }

    /// The address at which the server listens.
    pub fn address(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }

    /// Answers requests. It returns only after an error.
    pub async fn run(self) -> io::Result<()> {
        loop {
            let (stream, _) = self.listener.accept().await?;
            // An error closes the connection, and the client reports that.
            tokio::spawn(serve(stream, Arc::clone(&self.book)));
        }
    }
}

async fn serve(mut stream: TcpStream, book: Arc<Mutex<BookFile>>) -> io::Result<()> {
    let request = receive(&mut stream).await?;
    let stream = stream.into_std()?;
    let client = stream.try_clone()?;
    let mut stream = TcpStream::from_std(stream)?;
    let response = spawn_blocking(move || {
        let mut book = book.lock().unwrap_or_else(PoisonError::into_inner);
        // Concurrent runs of the example each start a server for the same file.
        book.file.lock()?;
        // A client that has timed out asks for the result next. A transfer after that answer could charge twice.
        let response = match is_closed(&client) {
            true => Ok(None),
            false => book.respond(request),
        };
        book.file.unlock()?;
        response.inspect_err(|error| eprintln!("the payment server can't use its book: {error}"))
    });
    if let Some(response) = response.await?? {
        tokio::time::sleep(Duration::from_millis(fastrand::u64(DELAY))).await;
        stream.write_all(&response).await?;
    }
    Ok(())
}

/// Whether the client has closed a non-blocking connection.
fn is_closed(client: &std::net::TcpStream) -> bool {
    match client.peek(&mut [0]) {
        Ok(bytes) => bytes == 0,
        Err(error) => error.kind() != io::ErrorKind::WouldBlock,
    }
}

#[derive(Debug)]
struct BookFile {
    file: File,
    /// `book` contains the lines of the file before this offset.
    offset: u64,
    book: Book,
    credit_cents: i64,
}

impl BookFile {
    /// Returns the response, or `None` to drop the connection.
    fn respond(&mut self, request: Request) -> io::Result<Option<Vec<u8>>> {
        self.read_new_lines()?;
        let response = match request {
            Request::Book => json_line(&self.book.entries()),
            Request::Find(transfer) => json_line(&self.book.find(&transfer)),
            Request::Execute(transfer) => match self.book.find_by_key(&transfer) {
                Some(status) => json_line(&status),
                None => {
                    let entry = self.book.decide(transfer, self.credit_cents);
                    self.file.write_all(&json_line(&entry)?)?;
                    if entry.answer_lost {
                        return Ok(None);
                    }
                    json_line(&entry.status)
                }
            },
        };
        response.map(Some)
    }

    fn read_new_lines(&mut self) -> io::Result<()> {
        let mut bytes = Vec::new();
        self.file.seek(SeekFrom::Start(self.offset))?;
        self.file.read_to_end(&mut bytes)?;
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            if !line.ends_with(b"\n") {
                // A server was killed while it wrote this line, so it has not answered.
                return self.file.set_len(self.offset);
            }
            self.book.add(serde_json::from_slice(line)?);
            self.offset += line.len() as u64;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::payment_server::{Kind, Transfer};

    #[tokio::test]
    async fn a_request_has_no_effect_after_its_client_has_timed_out() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let server = PaymentServer::bind("127.0.0.1:0", file.path(), 100);
        let server = server.await.unwrap();
        let request = Request::Execute(Transfer {
            key: "k1".to_owned(),
            kind: Kind::Charge,
            order_id: "o1".to_owned(),
            customer_id: "c1".to_owned(),
            cents: 1,
        });
        for (is_waiting, transfers) in [(false, 0), (true, 1)] {
            let mut client = TcpStream::connect(server.address().unwrap()).await.unwrap();
            let line = json_line(&request).unwrap();
            client.write_all(&line).await.unwrap();
            if !is_waiting {
                client.shutdown().await.unwrap();
            }
            let (stream, _) = server.listener.accept().await.unwrap();
            serve(stream, Arc::clone(&server.book)).await.unwrap();
            let book = std::fs::read_to_string(file.path()).unwrap();
            assert_eq!(book.lines().count(), transfers);
        }
    }
}
