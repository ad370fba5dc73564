//! What retention removes, and what it must leave, on both databases.

mod crowd;
mod rules;
