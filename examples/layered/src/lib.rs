//! A club whose members collect points.

pub mod adapter;
pub mod application;
pub mod domain;
pub mod export;
pub mod export_page;
pub mod import;
pub mod jobs;
pub mod recipes;
pub mod storage;
pub mod unique;
pub mod web;
