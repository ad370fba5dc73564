//! Whether the reader decodes at least one value of the writer. That decides which variants serde can take.

use std::ops::RangeInclusive;

use super::compare::Comparison;
use super::model::{Kind, List, Node, Object};

impl Comparison<'_> {
    pub(super) fn overlaps(&mut self, written: &Kind, read: &Kind) -> bool {
        match (written, read) {
            (Kind::Any, _) | (_, Kind::Any) => true,
            (Kind::Constant(value), other) | (other, Kind::Constant(value)) => {
                other.contains(value)
            }
            (Kind::Integer(one), Kind::Integer(other)) => intersect(one, other),
            (Kind::Text(_, one), Kind::Text(_, other)) => intersect(one, other),
            (Kind::Integer(_) | Kind::Float(..), Kind::Float(..)) => true,
            // `f32` and `f64` write `1.0`, which integers reject.
            (Kind::Float(bits, _), Kind::Integer(_)) => bits.is_none(),
            (Kind::List(written), Kind::List(read)) => self.lists_overlap(written, read),
            (Kind::Object(written), Kind::Object(read)) => self.objects_overlap(written, read),
            _ => false,
        }
    }

    fn nodes_overlap(&mut self, written: Node, read: Node) -> bool {
        // The smallest common value does not contain itself.
        if self.overlapping.contains(&(written, read)) || !self.count_step() {
            return false;
        }
        self.overlapping.push((written, read));
        let (mut writers, readers) = (
            self.writer.variants(written).iter(),
            self.reader.variants(read),
        );
        let overlaps = writers.any(|one| {
            readers
                .iter()
                .any(|other| self.overlaps(&one.kind, &other.kind))
        });
        self.overlapping.pop();
        overlaps
    }

    fn lists_overlap(&mut self, written: &List, read: &List) -> bool {
        let shortest = *written.length.start().max(read.length.start());
        let distinct = 0..=written.first.len().max(read.first.len());
        let mut needed = distinct.filter(|&index| (index as u64) < shortest);
        intersect(&written.length, &read.length)
            && needed.all(|index| self.nodes_overlap(written.element(index), read.element(index)))
    }

    fn objects_overlap(&mut self, written: &Object, read: &Object) -> bool {
        let fields = written.fields.iter().chain(&read.fields);
        let required = fields.filter(|(_, field)| field.is_required);
        let mut pairs = Vec::new();
        for (name, _) in required {
            match (written.node_of(name), read.node_of(name)) {
                (None, _) => return false,
                (_, None) if read.is_closed && !read.has_unknown_pattern() => return false,
                (_, None) => {}
                (Some(one), Some(other)) if pairs.contains(&(one, other)) => {}
                (Some(one), Some(other)) => pairs.push((one, other)),
            }
        }
        // Tags differ for most pairs of variants, and are the cheapest to compare.
        !self.tags_differ(written, read)
            && pairs
                .into_iter()
                .all(|(one, other)| self.nodes_overlap(one, other))
    }

    pub(super) fn tags_differ(&self, written: &Object, read: &Object) -> bool {
        written.fields.iter().any(|(name, field)| {
            let other = read
                .fields
                .get(name)
                .and_then(|field| self.reader.tag(field));
            self.writer
                .tag(field)
                .zip(other)
                .is_some_and(|(one, other)| !crate::json::same(one, other))
        })
    }
}

fn intersect<T: PartialOrd>(one: &RangeInclusive<T>, other: &RangeInclusive<T>) -> bool {
    one.start() <= other.end() && other.start() <= one.end()
}
