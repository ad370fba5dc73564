mod connections;
mod setup;
mod stream;
