//! Apicurio Registry has Confluent's API.

mod slow {
    use std::net::TcpListener;
    use std::path::Path;

    use outbox_servers::{Process, REGISTRY, command};
    use outbox_test_support::{eventually, required};
    use serde_json::{Value, json};

    use crate::{contract, contracts, run};

    fn get(url: &str) -> Option<Value> {
        let agent = ureq::Agent::from(ureq::Agent::config_builder().proxy(None).build());
        serde_json::from_slice(&agent.get(url).call().ok()?.body_mut().read_to_vec().ok()?).ok()
    }

    #[tokio::test]
    #[ignore = "needs Apicurio Registry"]
    async fn schemas_are_published_once_and_a_refusal_names_its_remedy() {
        let home = tempfile::tempdir().unwrap();
        // No test server and no outgoing connection takes these ports.
        let port = (30_000..32_000)
            .find(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok())
            .unwrap();
        let mut java = command::tied_to_parent(&command::find("java").unwrap(), "KILL");
        java.args([
            "-Dquarkus.http.host=127.0.0.1",
            &format!("-Dquarkus.http.port={port}"),
        ]);
        java.arg("-jar").arg(required(REGISTRY)).current_dir(&home);
        let _server = Process::spawn(java, home.path().join("log")).unwrap();
        let url = format!("http://127.0.0.1:{port}/apis/ccompat/v6");
        let subjects = || get(&format!("{url}/subjects"));
        eventually!(subjects().is_some());
        let publish = |folder: &Path, arguments: &[&str]| {
            run(folder, arguments, &[("SCHEMA_REGISTRY_URL", &url)])
        };

        let example = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../examples/order-fulfilment/contracts/inventory");
        let all = |done| {
            (
                0,
                ["Rejected", "Released", "Reserved"]
                    .map(|name| format!("Stock{name}.v1: {done}\n"))
                    .concat(),
            )
        };
        assert_eq!(publish(&example, &["--dry-run"]), all("would be published"));
        assert_eq!(subjects().unwrap(), json!([]));
        assert_eq!(publish(&example, &[]), all("published"));
        assert_eq!(publish(&example, &[]), all("unchanged"));
        let stored = get(&format!("{url}/subjects/StockReleased.v1/versions/latest")).unwrap();
        let schema: Value = serde_json::from_str(stored["schema"].as_str().unwrap()).unwrap();
        assert_eq!(schema["required"], json!(["order_id", "quantity", "sku"]));

        let (id, note) = (
            json!({ "type": "integer" }),
            json!({ "type": ["string", "null"] }),
        );
        let first = contracts(&[("order paid", json!({ "id": id }))]);
        let grown = contracts(&[
            ("order paid", json!({ "id": id, "note": note })),
            ("sent", json!({})),
        ]);
        assert_eq!(publish(first.path(), &[]).0, 0);
        // Confluent's registry has this rule by default.
        let rule = json!({ "compatibility": "BACKWARD" }).to_string();
        let agent = ureq::Agent::from(ureq::Agent::config_builder().proxy(None).build());
        agent
            .put(format!("{url}/config"))
            .content_type("application/json")
            .send(rule)
            .unwrap();
        for (arguments, other) in [
            (&["--dry-run"][..], "would be published"),
            (&[], "published"),
        ] {
            let (code, text) = publish(grown.path(), arguments);
            assert!(
                code == 1
                    && text.starts_with("order paid.v1: refused: ")
                    && text.contains("`--compatibility FORWARD`"),
                "{text}"
            );
            assert!(
                text.ends_with(&format!("new version\nsent.v1: {other}\n")),
                "{text}"
            );
        }
        let done = "order paid.v1: published\nsent.v1: unchanged\n".to_owned();
        assert_eq!(
            publish(grown.path(), &["--compatibility", "forward"]),
            (0, done)
        );
        assert_eq!(
            get(&format!("{url}/subjects/order%20paid.v1/versions")).unwrap(),
            json!([1, 2])
        );
        assert_eq!(
            publish(first.path(), &[]),
            (0, "order paid.v1: unchanged\n".to_owned())
        );

        // Version 0.1.23 has required the optional field.
        let fields = json!({ "id": id, "note": note });
        let schema =
            |required| json!({ "type": "object", "properties": fields, "required": required });
        let (strict, relaxed) = (schema(json!(["id", "note"])), schema(json!(["id"])));
        let old = contract(&[json!({ "encode": strict })]);
        let new = contract(&[json!({ "encode": strict, "decode": relaxed })]);
        let done = |text| (0, format!("paid.v1: {text}\n"));
        assert_eq!(publish(old.path(), &[]), done("published"));
        let rule = json!({ "compatibility": "FORWARD" }).to_string();
        let request = agent.put(format!("{url}/config/paid.v1"));
        request.content_type("application/json").send(rule).unwrap();
        let (code, text) = publish(new.path(), &["--compatibility", "FORWARD"]);
        assert!(
            code == 0 && text.contains("`--compatibility BACKWARD`"),
            "{text}"
        );
        assert_eq!(
            publish(new.path(), &["--compatibility", "BACKWARD"]),
            done("published")
        );
        assert_eq!(publish(new.path(), &[]), done("unchanged"));

        let (code, text) = run(
            &example,
            &["--url", &format!("http://127.0.0.1:{port}")],
            &[],
        );
        assert!(
            code == 1 && text.contains("the base of Confluent's API"),
            "{text}"
        );
    }
}
