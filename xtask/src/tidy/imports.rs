//! Rules about which module may import which.

use super::source::{NamedPath, Source};
use super::{BACKENDS, Finding, RUNTIME};

pub(super) const MACROS: &str = "outbox-macros/src";

/// The modules of the runtime, lowest first, with the modules that each may import.
///
/// This is more than an order: the relay knows no handler, a handler knows no broker, and the ports to
/// databases and brokers do not know each other.
const LAYERS: &[(&str, &str)] = &[
    ("domain", ""),
    ("error", "domain"),
    ("clock", ""),
    ("lock", ""),
    ("cooperative", ""),
    ("policy", "domain"),
    ("fault", "lock"),
    ("telemetry", "domain clock"),
    ("health", "domain error lock telemetry"),
    ("store", "domain error lock"),
    ("broker", "domain error clock lock cooperative policy"),
    (
        "service",
        "domain error policy telemetry clock lock fault store",
    ),
    (
        "log_reader",
        "domain error lock policy store health service",
    ),
    ("task", "error policy store health service"),
    (
        "unit_of_work",
        "domain telemetry clock lock policy fault store service",
    ),
    (
        "recurring",
        "domain error telemetry policy store health service task",
    ),
    ("handler", "domain error policy store unit_of_work"),
    ("axum", "domain error store health unit_of_work"),
    ("coordination", "lock store health service"),
    (
        "retention",
        "domain error telemetry clock lock policy store health service task unit_of_work coordination",
    ),
    (
        "saga",
        "domain error telemetry store service unit_of_work handler",
    ),
    (
        "release",
        "domain error store service unit_of_work handler saga",
    ),
    (
        "relay",
        "domain error telemetry clock lock policy fault store broker health service task unit_of_work coordination \
         log_reader",
    ),
    (
        "database_broker",
        "domain error lock policy fault store broker service unit_of_work coordination log_reader",
    ),
    (
        "inbox",
        "domain error telemetry clock lock cooperative policy fault store broker health service task unit_of_work coordination \
         handler saga release",
    ),
    ("jobs", "domain store service unit_of_work handler inbox"),
    (
        "operator",
        "domain error store broker health service unit_of_work handler coordination retention saga relay release jobs",
    ),
    // The backends: each knows only its port.
    ("store/*", "domain error lock store"),
    ("broker/*", "domain clock lock broker"),
];

/// Modules that may import everything, and that no other module may import.
const TOP: [&str; 5] = ["app", "testing", "prelude", "__private", "lib"];

/// The only imports that point upwards, each with the second segment of its path. The public module `saga` exports the
/// items for operators, and `broker` exports the broker that reads the store.
const UPWARDS: [(&str, &str); 2] = [
    ("saga/mod.rs", "sagas"),
    ("broker/mod.rs", "DatabaseBroker"),
];

/// Files outside of the backends' own folders that may name a backend. `__private` registers a handler
/// that is generic over the database for each of them.
const BACKEND_USERS: [&str; 6] = [
    "app/",
    "testing/",
    "lib.rs",
    "__private",
    "store/mod.rs",
    "broker/mod.rs",
];

/// Reports imports that neither point downwards nor stay inside a module.
pub(super) fn check_layers(source: &Source) -> Vec<Finding> {
    let Some(file) = source.below(RUNTIME) else {
        return Vec::new();
    };
    let segments: Vec<&str> = file.trim_end_matches(".rs").split('/').collect();
    let segment = |index: usize| segments.get(index).copied().unwrap_or_default();
    let from = Layer::new(segment(0), segment(1));
    if TOP.contains(&from.module) {
        return Vec::new();
    }
    let Some(allowed) = from.allowed() else {
        let message = format!(
            "add `{}` to LAYERS in xtask/src/tidy/imports.rs",
            from.module
        );
        return vec![Finding::new(1, message)];
    };
    let check = |path: &NamedPath| {
        let to = Layer::new(path.segment(0), path.segment(1));
        let is_known = to.allowed().is_some() || TOP.contains(&to.module);
        let is_allowed = from == to
            || UPWARDS.contains(&(file, path.segment(1)))
            || to.module.is_empty()
            || (to.backend.is_none() && allowed.split(' ').any(|layer| layer == to.module))
            || (!is_known && path.is_macro);
        let message = match is_known {
            true => format!("`{from}` must not import from `{to}`: imports point downwards"),
            false => format!(
                "`crate::{}`: import it from the module that defines it",
                to.module
            ),
        };
        (!is_allowed).then(|| Finding::new(path.line, message))
    };
    source
        .paths_in_crate(RUNTIME)
        .iter()
        .filter_map(check)
        .collect()
}

/// A module of the runtime, or the folder of a backend.
#[derive(Debug, PartialEq, Eq)]
struct Layer<'a> {
    module: &'a str,
    backend: Option<&'a str>,
}

impl<'a> Layer<'a> {
    fn new(module: &'a str, child: &'a str) -> Self {
        Self {
            module,
            backend: is_backend(module, child).then_some(child),
        }
    }

    /// The modules that it may import; `None` for an unknown module.
    fn allowed(&self) -> Option<&'static str> {
        let name = match self.backend {
            Some(_) => format!("{}/*", self.module),
            None => self.module.to_owned(),
        };
        let (_, allowed) = LAYERS.iter().find(|(layer, _)| *layer == name)?;
        Some(allowed)
    }
}

impl std::fmt::Display for Layer<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.module)?;
        self.backend
            .map_or(Ok(()), |backend| write!(f, "/{backend}"))
    }
}

fn is_backend(port: &str, name: &str) -> bool {
    let mut backends = BACKENDS.iter();
    backends.any(|(known, names)| *known == port && names.contains(&name))
}

/// Reports names of backends outside of their own folders and of [`BACKEND_USERS`].
pub(super) fn check_backends(source: &Source) -> Vec<Finding> {
    let Some(path) = source.below(RUNTIME) else {
        return Vec::new();
    };
    let (port, rest) = path.split_once('/').unwrap_or_default();
    let is_own_folder = is_backend(port, rest.split('/').next().unwrap_or_default());
    if is_own_folder || BACKEND_USERS.iter().any(|user| path.starts_with(user)) {
        return Vec::new();
    }
    let mut named = Vec::new();
    for path in source.paths_in_crate(RUNTIME) {
        if is_backend(path.segment(0), path.segment(1)) {
            named.push((
                path.line,
                format!("{}::{}", path.segment(0), path.segment(1)),
            ));
        }
    }
    for path in source.paths_from("sqlx", &[]) {
        let name = path.segment(0);
        let databases = ["sqlite", "postgres", "mysql", "pg"];
        if databases
            .iter()
            .any(|database| name.to_lowercase().starts_with(database))
        {
            named.push((path.line, format!("sqlx::{name}")));
        }
    }
    for token in &source.tokens {
        if ["SqlitePool", "PgPool", "MySqlPool", "PgListener"].contains(&token.text.as_str()) {
            named.push((token.line, token.text.clone()));
        }
    }
    named.sort();
    named.dedup_by_key(|(line, _)| *line);
    let message =
        |name| format!("`{name}` names a backend: only its folder, app/ and testing/ may");
    let named = named.into_iter();
    named
        .map(|(line, name)| Finding::new(line, message(name)))
        .collect()
}

/// Reports a macro that imports from another macro. Shared code is in modules beside them.
pub(super) fn check_macros(source: &Source) -> Vec<Finding> {
    const NAMES: [&str; 7] = [
        "aggregate",
        "domain_event",
        "entity",
        "external_call",
        "idempotent_handler",
        "saga",
        "value_object",
    ];
    let Some(path) = source.below(MACROS) else {
        return Vec::new();
    };
    let own = path.split(['/', '.']).next().unwrap_or_default();
    // The entry points are in lib.rs.
    if own == "lib" {
        return Vec::new();
    }
    let check = |path: &NamedPath| {
        let other = path.segment(0);
        let message = || format!("`{own}` must not import from the macro `{other}`");
        // `handler(..)` of a call generates a handler.
        let is_allowed =
            other == own || (own, path.segment(1)) == ("external_call", "empty_handler");
        (!is_allowed && NAMES.contains(&other)).then(|| Finding::new(path.line, message()))
    };
    source
        .paths_in_crate(MACROS)
        .iter()
        .filter_map(check)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::findings;

    fn in_runtime(file: &str, text: &str) -> Vec<String> {
        findings(&format!("outbox-runtime/src/{file}"), text)
    }

    #[test]
    fn imports_downwards_and_within_a_module_are_allowed() {
        for (file, text) in [
            (
                "relay/publish.rs",
                "use crate::{broker::Publisher, domain::Message, relay::Batch};",
            ),
            ("store/mod.rs", "use crate::store::error::Error;"),
            (
                "store/sqlite/outbox.rs",
                "use super::super::Error; use crate::domain::Key;",
            ),
            (
                "app/mod.rs",
                "use crate::inbox::Consumer; use crate::store::sqlite::Sqlite;",
            ),
            ("domain/key.rs", "/// See [`crate::app::App`].\nfn f() {}"),
        ] {
            assert_eq!(in_runtime(file, text), [""; 0], "{file}");
        }
    }

    #[test]
    fn imports_upwards_and_sideways_are_found() {
        for (file, text, from, to) in [
            (
                "domain/key.rs",
                "use crate::store::Error;",
                "domain",
                "store",
            ),
            (
                "store/outbox.rs",
                "use crate::broker::X;",
                "store",
                "broker",
            ),
            ("relay/mod.rs", "use crate::handler::X;", "relay", "handler"),
            (
                "handler/mod.rs",
                "use crate::broker::X;",
                "handler",
                "broker",
            ),
            (
                "inbox/mod.rs",
                "use crate::operator::X;",
                "inbox",
                "operator",
            ),
            ("inbox/mod.rs", "super::app::App::new()", "inbox", "app"),
            (
                "store/sqlite/a.rs",
                "use crate::store::postgres::X;",
                "store/sqlite",
                "store/postgres",
            ),
        ] {
            let found = in_runtime(file, text).join("\n");
            let expected = format!("`{from}` must not import from `{to}`");
            assert!(found.contains(&expected), "{file}: {found}");
        }
        let found = in_runtime("relay/mod.rs", "use crate::Outbox;");
        assert!(
            found[0].contains("`crate::Outbox`: import it from"),
            "{found:?}"
        );
    }

    #[test]
    fn a_new_module_needs_a_layer() {
        assert!(in_runtime("misc.rs", "")[0].contains("add `misc` to LAYERS"));
    }

    #[test]
    fn backends_are_named_only_in_their_folders_and_by_allowed_users() {
        let text = "fn f(pool: sqlx::Pool<sqlx::Sqlite>) {}";
        for file in [
            "app/mod.rs",
            "testing/kit.rs",
            "lib.rs",
            "store/sqlite/mod.rs",
        ] {
            assert_eq!(in_runtime(file, text), [""; 0], "{file}");
        }
        assert_eq!(
            in_runtime("relay/mod.rs", text),
            ["1: `sqlx::Sqlite` names a backend: only its folder, app/ and testing/ may"]
        );
        let file = "unit_of_work/mod.rs";
        assert_eq!(
            in_runtime(file, "use sqlx::{Database, postgres::PgRow};").len(),
            1
        );
        assert_eq!(
            in_runtime(file, "use sqlx::{Database, Transaction};").len(),
            0
        );
        assert_eq!(in_runtime(file, "fn f(pool: &PgPool) {}").len(), 1);
        assert!(!in_runtime(file, "use crate::store::sqlite::X;").is_empty());
    }

    #[test]
    fn a_macro_imports_only_itself_and_shared_modules() {
        let file = "outbox-macros/src/aggregate/expand.rs";
        assert_eq!(
            findings(file, "use crate::{aggregate::model::Model, output};"),
            [""; 0]
        );
        assert_eq!(
            findings(file, "use super::super::domain_event::Key;"),
            ["1: `aggregate` must not import from the macro `domain_event`"]
        );
        let file = "outbox-macros/src/lib.rs";
        assert_eq!(findings(file, "use crate::aggregate::expand;"), [""; 0]);
    }
}
