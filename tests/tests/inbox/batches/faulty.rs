use outbox_test_support::eventually;

use super::*;

/// Of the attempts some fail and some panic, messages come twice, and two instances share the work.
pub async fn faulty_handlers_in_batches_have_exact_effects<DB: LedgerDb>(fixture: Fixture<DB>) {
    let mut dice = outbox_test_support::rng();
    let ledger = Ledger::open(&fixture).await;
    ledger.fail(3, dice.u64(..));
    let tireless = RetryPolicy::new().max_attempts(1_000);
    let options = options().concurrency(2).batch_all(16).retry(tireless);
    let instances = [(); 2].map(|()| ledger.consume(&fixture, options.clone(), &[SUM, COUNT]));
    // Each instance has lanes of its own, as a broker would share them out.
    let messages = messages(30, 12);
    let mut answers = Vec::new();
    for (n, message) in messages.iter().enumerate() {
        let (subscriber, _) = instances.get(n % 2).unwrap();
        for _ in 0..dice.usize(1..=2) {
            answers.push(subscriber.deliver(message));
        }
        if dice.u32(0..20) == 0 {
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    }
    for answer in answers {
        assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    let handled = || -> u64 {
        let handled =
            |(_, running): &(MockSubscriber, Running<DB>)| running.consumer.counts().handled;
        instances.iter().map(handled).sum()
    };
    eventually!(handled() >= 720);
    let mut rolled_back = 0;
    for (_, running) in instances {
        rolled_back += running.consumer.counts().batches_rolled_back;
        running.stop().await.unwrap();
    }
    assert!(rolled_back > 0, "no batch failed");
    assert_eq!(crate::support::parked(&fixture).await, 0);
    ledger.balances(&fixture, &messages, 2).await;
}
