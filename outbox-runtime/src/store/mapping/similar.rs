//! Matches the elements of two lists that have no ids. Each step links only those that are left.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, VecDeque};
use std::hash::Hash;

use super::matching::Matches;

impl Matches {
    /// Links elements with equal keys, in their order.
    pub(super) fn link_equal<K: Hash + Eq>(
        &mut self,
        old_key: impl Fn(usize) -> K,
        new_key: impl Fn(usize) -> K,
    ) {
        let mut left = HashMap::<_, VecDeque<_>>::new();
        for old in self.removed() {
            left.entry(old_key(old)).or_default().push_back(old);
        }
        for new in Vec::from_iter(self.added()) {
            if let Some(old) = left.get_mut(&new_key(new)).and_then(VecDeque::pop_front) {
                self.link(old, new);
            }
        }
    }

    /// Links elements that share parts which no other one has. Those with the most such parts come first.
    pub(super) fn link_similar<P: IntoIterator<Item: Hash + Eq>>(
        &mut self,
        old_parts: impl Fn(usize) -> P,
        new_parts: impl Fn(usize) -> P,
    ) {
        let (old, new) = (
            owners(self.removed(), old_parts),
            owners(self.added(), new_parts),
        );
        let mut shared = BTreeMap::<_, usize>::new();
        for pair in (old.iter()).filter_map(|(part, old)| old.zip(*new.get(part)?)) {
            *shared.entry(pair).or_default() += 1;
        }
        let mut shared = Vec::from_iter(shared);
        shared.sort_by_key(|(_, count)| Reverse(*count));
        for ((old, new), _) in shared {
            if !self.stays[old] && self.old_of[new].is_none() {
                self.link(old, new);
            }
        }
    }

    /// Links the rest in its order, if both sides have as many.
    pub(super) fn link_rest(&mut self) {
        if self.removed().count() == self.added().count() {
            self.link_equal(|_| (), |_| ());
        }
    }
}

/// The element that has each part; `None` if several have it.
fn owners<P: IntoIterator<Item: Hash + Eq>>(
    indexes: impl Iterator<Item = usize>,
    parts: impl Fn(usize) -> P,
) -> HashMap<P::Item, Option<usize>> {
    let mut owners = HashMap::new();
    for index in indexes {
        for part in parts(index) {
            let owner = owners.entry(part).or_insert(Some(index));
            owner.take_if(|other| *other != index);
        }
    }
    owners
}
