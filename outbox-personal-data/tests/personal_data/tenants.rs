//! Equal ids of several tenants, and keys that have no tenant.
//!
//! A declaration of tenants applies to all keys of a process, so the tests that have one are in `tests/tests/tenants/`.

use outbox_personal_data::PersonalDataError::{
    Erased, InvalidSubject, MissingTenant, NothingErased, SharedKey,
};
use outbox_personal_data::{Erasure, Personal, SubjectKeys, test_keys};
use outbox_runtime::{Classify, FailureKind};
use outbox_tests::TestDatabase;

use crate::{KeyDatabase, NEW, OLD, encrypt, note, on_both_key_stores, read, uncached};

on_both_key_stores!(
    an_erasure_affects_one_tenant,
    the_only_existing_tenant_erases_its_old_key,
    a_shared_key_stops_the_erasure_until_it_has_one_tenant,
    an_erasure_from_before_the_tenants_still_applies,
    a_process_that_forgets_the_tenant_is_refused,
    each_id_and_tenant_survives_a_restore_and_a_rotation,
);

const ID: &str = "member-7";

fn blue_and_green(keys: &SubjectKeys) -> (SubjectKeys, SubjectKeys) {
    (keys.for_tenant("blue"), keys.for_tenant("green"))
}

async fn erase(keys: &SubjectKeys, id: &str) -> Erasure {
    keys.erase_existing(id, note()).await.unwrap()
}

async fn an_erasure_affects_one_tenant<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let keys = SubjectKeys::new(database.store(&[OLD]).await);
    let (blue, green) = blue_and_green(&keys);
    let legacy = Personal::legacy(ID, "ada".to_owned());
    let ada = blue.of(ID).await.unwrap().encrypt_legacy(&legacy).unwrap();
    let unknown = green.erase_existing(ID, note()).await;
    assert!(matches!(unknown, Err(NothingErased { .. })));
    let bob = encrypt(&green, ID, "bob").await;
    assert_eq!(read(&keys, &ada).await.unwrap(), "ada");

    assert_eq!(erase(&blue, ID).await, Erasure::KeyDestroyed);
    assert_eq!(erase(&blue, ID).await, Erasure::AlreadyErased);
    assert_eq!(read(&keys, &ada).await, None);
    assert_eq!(read(&blue, &legacy).await, None);
    assert!(matches!(blue.of(ID).await, Err(Erased { .. })));
    assert_eq!(read(&keys, &bob).await.unwrap(), "bob");
    assert!(read(&green, &legacy).await.is_some());

    keys.for_tenant("Blue Ltd").of(ID).await.unwrap();
    let stored = "SELECT count(*) FROM personal_key
        WHERE subject IN ('member-7@blue', 'member-7@green', 'member-7@#FFknBCvA1WnKDU6zEpTG')";
    assert_eq!(database.number(stored).await, 3);
}

async fn the_only_existing_tenant_erases_its_old_key<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let keys = database.keys().await;
    let old = encrypt(&keys, ID, "ada").await;
    let only_old = encrypt(&keys, "member-8", "eve").await;
    let (blue, green) = blue_and_green(&keys.existing_tenants(["blue"]));
    let new = encrypt(&blue, ID, "ada").await;
    let bob = encrypt(&green, ID, "bob").await;

    assert_eq!(erase(&green, ID).await, Erasure::KeyDestroyed);
    assert_eq!(read(&blue, &old).await.unwrap(), "ada");
    for id in [ID, "member-8"] {
        assert_eq!(erase(&blue, id).await, Erasure::KeyDestroyed);
    }
    for value in [old, only_old, new, bob] {
        assert_eq!(read(&keys, &value).await, None);
    }
    green.of("member-8").await.unwrap();
}

async fn a_shared_key_stops_the_erasure_until_it_has_one_tenant<DB: TestDatabase>(
    database: KeyDatabase<DB>,
) {
    for keys in [database.keys().await, test_keys!().subject_keys()] {
        let ada = encrypt(&keys, ID, "ada").await;
        let bob = encrypt(&keys, ID, "bob").await;
        let (blue, green) = blue_and_green(&keys);
        for blue in [blue.clone(), blue.existing_tenants(["blue", "green"])] {
            let strict = blue.erase_existing(ID, note()).await;
            for result in [strict, blue.erase(ID, note()).await] {
                let error = result.unwrap_err();
                assert!(matches!(error, SharedKey { .. }), "{error}");
                assert_eq!(error.failure_kind(), FailureKind::Permanent);
            }
            assert!(!blue.is_erased(ID).await.unwrap());
        }

        let bob = encrypt(&green, ID, &read(&green, &bob).await.unwrap()).await;
        erase(&blue.existing_tenants(["blue"]), ID).await;
        assert_eq!(erase(&blue, ID).await, Erasure::AlreadyErased);
        assert_eq!(read(&keys, &ada).await, None);
        assert_eq!(read(&keys, &bob).await.unwrap(), "bob");
        assert!(!green.is_erased(ID).await.unwrap());
        assert_eq!(erase(&green, ID).await, Erasure::KeyDestroyed);
    }
}

async fn an_erasure_from_before_the_tenants_still_applies<DB: TestDatabase>(
    database: KeyDatabase<DB>,
) {
    let keys = SubjectKeys::new(database.store(&[OLD]).await);
    keys.erase(ID, note()).await.unwrap();
    let (blue, green) = blue_and_green(&keys);
    for tenant in [&blue, &green] {
        assert!(matches!(tenant.of(ID).await, Err(Erased { .. })));
        assert!(tenant.is_erased(ID).await.unwrap());
    }
    green.existing_tenants(["blue"]).of(ID).await.unwrap();
    assert_eq!(erase(&blue, ID).await, Erasure::AlreadyErased);
    green.of(ID).await.unwrap();
}

async fn a_process_that_forgets_the_tenant_is_refused<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let keys = database.keys().await;
    let other = database.keys().await;
    let old = encrypt(&other, ID, "ada").await;
    let blue = keys.for_tenant("blue");
    blue.of(ID).await.unwrap();
    blue.erase("member-8", note()).await.unwrap();
    let legacy = Personal::legacy("member-8", "eve".to_owned());
    let listed = keys.existing_tenants(["blue"]);
    let errors = [
        other.erase(ID, note()).await.err(),
        other.erase_existing(ID, note()).await.err(),
        other.unique_across_tenants().erase(ID, note()).await.err(),
        other.of("member-8").await.err(),
        other.decrypt(&legacy).await.err(),
        keys.for_tenant(None).of("staff-1").await.err(),
        listed.of("staff-1").await.err(),
    ];
    for (case, error) in errors.into_iter().enumerate() {
        assert!(matches!(error, Some(MissingTenant { .. })), "{case}");
        assert_eq!(error.unwrap().failure_kind(), FailureKind::Transient);
    }
    assert_eq!(read(&keys.for_tenant(None), &old).await.unwrap(), "ada");
    for id in ["staff-1", "member-", "member-70", "Member-7", "member_7"] {
        listed.unique_across_tenants().of(id).await.unwrap();
    }
}

async fn each_id_and_tenant_survives_a_restore_and_a_rotation<DB: TestDatabase>(
    database: KeyDatabase<DB>,
) {
    let copy = KeyDatabase::<DB>::new().await;
    let lost = copy.keys().await;
    let keys = database.keys().await;
    let id = &"m".repeat(200);
    let mut tenants = [1, 21, 22, 254, 255].map(|n| "t".repeat(n)).to_vec();
    tenants.extend(["T", "t t", "t@t", "grün"].map(str::to_owned));
    let mut values = Vec::new();
    for tenant in tenants.iter().map(String::as_str) {
        values.push((tenant, encrypt(&lost.for_tenant(tenant), id, tenant).await));
        keys.for_tenant(tenant).of(id).await.unwrap();
    }
    let store = database.store(&[NEW, OLD]).await;
    let copy = copy.store(&[OLD]).await;
    assert_eq!(store.restore_keys_from(&copy).await.unwrap(), 9);
    assert_eq!(store.rotate().await.unwrap(), 18);
    let keys = uncached(store);
    for (tenant, value) in values {
        assert_eq!(read(&keys, &value).await.unwrap(), tenant);
        erase(&keys.for_tenant(tenant), id).await;
        assert_eq!(read(&keys, &value).await, None);
    }
    for tenant in ["", " t", "t\n", "t\0t", &"t".repeat(256)] {
        let result = keys.for_tenant(tenant).erase(ID, note()).await;
        assert!(matches!(result, Err(InvalidSubject { .. })), "{tenant:?}");
    }
}

#[tokio::test]
async fn test_keys_keep_tenants_apart() {
    let test = test_keys!();
    let value = |tenant| {
        test.for_tenant(tenant)
            .of(ID)
            .unwrap()
            .encrypt("ada")
            .unwrap()
    };
    let keys = test.subject_keys();
    let blue = keys.for_tenant("blue");
    assert_eq!(encrypt(&blue, ID, "ada").await, value("blue"));
    let forgotten = keys.erase_existing(ID, note()).await;
    assert!(matches!(forgotten, Err(MissingTenant { .. })));
    erase(&blue, ID).await;
    assert_eq!(read(&keys, &value("blue")).await, None);
    assert!(read(&keys, &value("green")).await.is_some());
    assert_eq!(erase(&keys, "unseen").await, Erasure::KeyDestroyed);
}
