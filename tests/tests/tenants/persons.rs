//! The subjects of personal data in a service with tenants.

use outbox_personal_data::PersonalDataError::MissingTenant;
use outbox_personal_data::{Personal, test_keys};
use outbox_runtime::dead_letters::Note;

use crate::shop::{nobody, of, outbox, tenants};

#[tokio::test]
async fn a_subject_needs_its_tenant() -> Result<(), Box<dyn std::error::Error>> {
    let fixture = outbox_tests::sqlite().await;
    let outbox = outbox(&fixture, tenants());
    let keys = test_keys!().subject_keys();
    let note = Note::new("dpo", "request")?;
    let legacy = Personal::legacy("member-7", "ada".to_owned());
    let without_tenant = keys.for_tenant(outbox.begin(nobody()).await?.tenant());
    for keys in [&keys, &without_tenant] {
        for error in [
            keys.of("member-7").await.err(),
            keys.erase("member-7", note.clone()).await.err(),
            keys.erase_existing("member-7", note.clone()).await.err(),
            keys.is_erased("member-7").await.err(),
            keys.decrypt(&legacy).await.err(),
        ] {
            assert!(matches!(error, Some(MissingTenant { .. })), "{error:?}");
        }
    }
    keys.unique_across_tenants().of("staff-1").await?;

    let green = keys.for_tenant("green").of("member-7").await?;
    let other = green.encrypt("bob@example.com")?;
    let uow = outbox.begin(of("blue")).await?;
    // ANCHOR: tenant
    let keys = keys.for_tenant(uow.tenant());
    let key = keys.of("member-7").await?; // stored as `member-7@blue`
    let email = key.encrypt("ada@example.com")?;
    keys.erase_existing("member-7", note).await?; // green's `member-7` keeps its key
    // ANCHOR_END: tenant
    assert!(keys.decrypt(&email).await?.is_none());
    assert!(keys.decrypt(&other).await?.is_some());
    Ok(())
}
