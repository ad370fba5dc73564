use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct SignedUp {
    pub account: i64,
}

#[saga(id = i64)]
pub struct SignUp {}

#[saga(consumer = "sign-up", correlate = account, without_tenant)]
impl SignUp {
    fn signed_up(_: &SignedUp, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

fn main() {}
