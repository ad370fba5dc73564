//! A club whose members collect points.

pub mod adapter;
pub mod application;
pub mod domain;
pub mod import;
pub mod jobs;
pub mod recipes;
pub mod storage;
pub mod unique;
pub mod web;
