#![doc = include_str!(concat!(env!("OUT_DIR"), "/attributes.md"))]
