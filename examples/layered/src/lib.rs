//! A club whose members collect points.

pub mod adapter;
pub mod application;
pub mod domain;
pub mod jobs;
pub mod web;
