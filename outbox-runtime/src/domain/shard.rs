use super::envelope::MessageId;

/// The number of shards of the outbox. It can't be changed, because stored rows contain their shard.
pub(crate) const SHARDS: u16 = 64;

/// The number of a shard, from 0. Each shard is leased by one relay at a time.
pub(crate) type Shard = i16;

/// The shard of an aggregate, or of a message without an aggregate.
///
/// It is a hash, modulo the number of shards (64): the 64-bit
/// [FNV-1a](https://datatracker.ietf.org/doc/html/draft-eastlake-fnv) of the type, a zero byte and the id,
/// folded to 32 bits. It is the same in all releases and on all platforms.
pub fn shard_of(aggregate: Option<(&str, &str)>, message_id: MessageId) -> Shard {
    let part = match aggregate {
        Some((kind, id)) => part_of(kind.bytes().chain([0]).chain(id.bytes()), SHARDS),
        None => part_of(message_id.as_uuid().into_bytes(), SHARDS),
    };
    // Values below 64 always fit.
    Shard::try_from(part).unwrap_or_default()
}

/// The 64-bit FNV-1a hash, folded to 32 bits, modulo the number of parts; 0 if `parts` is 0.
pub(crate) fn part_of(bytes: impl IntoIterator<Item = u8>, parts: u16) -> u16 {
    let hash = fnv1a(bytes);
    let folded = (hash >> 32) ^ (hash & 0xffff_ffff);
    let part = folded.checked_rem(u64::from(parts));
    // The remainder is less than a `u16`, so it always fits.
    u16::try_from(part.unwrap_or_default()).unwrap_or_default()
}

pub(crate) fn fnv1a(bytes: impl IntoIterator<Item = u8>) -> u64 {
    bytes.into_iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fnv1a_matches_the_published_test_vectors() {
        assert_eq!(fnv1a(*b""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(fnv1a(*b"a"), 0xaf63_dc4c_8601_ec8c);
        assert_eq!(fnv1a(*b"foobar"), 0x8594_4171_f739_67e8);
    }

    #[test]
    fn aggregates_are_spread_over_all_shards() {
        let id = MessageId::from_uuid(uuid::Uuid::nil());
        let mut rows = [0_u32; SHARDS as usize];
        for n in 0..6400 {
            let shard = shard_of(Some(("Order", &n.to_string())), id);
            rows[usize::try_from(shard).unwrap()] += 1;
        }
        assert!(rows.iter().all(|&n| (50..200).contains(&n)), "{rows:?}");
    }
}
