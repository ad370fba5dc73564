//! Python decrypts values with `tests/interop/personal_data.py`.

mod slow {
    use std::io::Write;
    use std::process::{Command, Stdio};

    use outbox_test_support::required;
    use serde_json::{Value, json};
    use sqlx::Sqlite;

    use crate::vectors::{expected, vectors};
    use crate::{KeyDatabase, NEW, OLD, note, text_of};

    fn decrypt_in_python(document: &Value) -> Vec<Value> {
        let mut python = Command::new(required(outbox_servers::PYTHON))
            .arg(concat!(
                env!("CARGO_MANIFEST_DIR"),
                "/../tests/interop/personal_data.py"
            ))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let input = document.to_string();
        (python.stdin.take().unwrap().write_all(input.as_bytes())).unwrap();
        let output = python.wait_with_output().unwrap();
        assert!(output.status.success());
        serde_json::from_slice(&output.stdout).unwrap()
    }

    #[test]
    #[ignore = "needs Python"]
    fn python_decrypts_the_test_vectors() {
        assert_eq!(decrypt_in_python(&vectors()), expected(&vectors()));
    }

    #[tokio::test]
    #[ignore = "needs Python"]
    async fn python_decrypts_what_this_crate_has_written_and_rotated() {
        let database = KeyDatabase::<Sqlite>::new().await;
        let (keys, mut values) = (database.keys().await, Vec::new());
        for subject in ["c-1", "kunde-ü/2", "erased"] {
            let key = keys.of(subject).await.unwrap();
            for case in vectors()["values"].as_array().unwrap() {
                let value = &case["result"]["value"];
                let result = match subject {
                    "erased" => json!("erased"),
                    _ => json!({ "value": value }),
                };
                let text = text_of(&key.encrypt(value).unwrap());
                values.push(json!({ "text": text, "result": result }));
            }
        }
        keys.erase("erased", note()).await.unwrap();
        database.store(&[NEW, OLD]).await.rotate().await.unwrap();
        let rows = "SELECT json_group_array(json_object('key_id', key_id, 'subject', subject, 'master_id', master_id,
            'wrapped_key', hex(wrapped_key), 'erased_at', erased_at)) FROM personal_key";
        let rows: Value = serde_json::from_str(&database.texts(rows).await[0]).unwrap();
        let document = json!({ "master_key": NEW, "rows": rows, "values": values, "invalid": [] });
        assert_eq!(decrypt_in_python(&document), expected(&document));
    }
}
