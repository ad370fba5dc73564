//! The use cases. They know no database.

use anyhow::Result;
use async_trait::async_trait;

use crate::domain::Member;

// ANCHOR: port
#[async_trait]
pub trait Members: Send {
    async fn load(&mut self, id: i64) -> Result<Member>;
    async fn store(&mut self, member: &mut Member) -> Result<()>;
}

pub async fn award_bonus(members: &mut dyn Members, id: i64) -> Result<i64> {
    let mut member = members.load(id).await?;
    let balance = member.award(10);
    members.store(&mut member).await?;
    Ok(balance)
}
// ANCHOR_END: port

#[cfg(test)]
mod tests {
    use std::collections::HashMap;

    use anyhow::Context;
    use outbox_runtime::Aggregate;

    use super::*;

    // ANCHOR: fake
    #[async_trait]
    impl Members for HashMap<i64, Member> {
        async fn load(&mut self, id: i64) -> Result<Member> {
            self.get(&id).map(Member::stored_copy).context("unknown")
        }

        async fn store(&mut self, member: &mut Member) -> Result<()> {
            *member = member.stored_copy();
            self.insert(*member.id(), member.stored_copy());
            Ok(())
        }
    }

    #[tokio::test]
    async fn a_bonus_is_ten_points() -> Result<()> {
        let mut members = HashMap::from([(7, Member::new(7, 5))]);
        award_bonus(&mut members, 7).await?;
        assert_eq!(members[&7], Member::new(7, 15));
        Ok(())
    }
    // ANCHOR_END: fake
}
