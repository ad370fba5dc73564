pub mod db;
pub mod order;
