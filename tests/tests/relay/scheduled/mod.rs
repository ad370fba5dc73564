//! What scheduled events promise, on both databases.

mod costs;
mod due;
mod keys;
mod races;
