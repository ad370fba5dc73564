//! A buyer with payment methods.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;

typed_id! {
    pub(crate) struct BuyerId(i64);
    pub(crate) struct PaymentMethodId(i64);
}

#[aggregate(table = "buyers", unique(login))]
pub(crate) struct Buyer {
    #[aggregate(sequence = "buyer_ids")]
    id: BuyerId,
    login: String,
    #[aggregate(children = "payment_methods", unordered)]
    methods: Vec<PaymentMethod>,
    root: AggregateRoot,
}

#[entity]
pub(crate) struct PaymentMethod {
    #[entity(sequence = "payment_method_ids")]
    id: PaymentMethodId,
    /// The payment provider's name for a card.
    token: String,
    spent_cents: i64,
}

impl Buyer {
    pub(crate) fn register(id: BuyerId, login: &str) -> Self {
        Self {
            id,
            login: login.to_owned(),
            methods: Vec::new(),
            root: AggregateRoot::new(),
        }
    }

    pub(crate) fn method_with(&self, token: &str) -> Option<PaymentMethodId> {
        let method = self.methods.iter().find(|method| method.token == token)?;
        Some(method.id.clone())
    }

    pub(crate) fn add_method(&mut self, id: PaymentMethodId, token: &str) {
        self.methods.push(PaymentMethod {
            id,
            token: token.to_owned(),
            spent_cents: 0,
        });
    }

    /// A refund has negative `cents`.
    pub(crate) fn record_spending(&mut self, id: &PaymentMethodId, cents: i64) {
        if let Some(method) = self.methods.iter_mut().find(|method| method.id == *id) {
            method.spent_cents += cents;
        }
    }

    pub(crate) fn spent_cents(&self) -> i64 {
        self.methods.iter().map(|method| method.spent_cents).sum()
    }

    pub(crate) fn method_count(&self) -> usize {
        self.methods.len()
    }
}
