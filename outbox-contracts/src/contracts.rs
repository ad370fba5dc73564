use std::collections::BTreeMap;
use std::env;
use std::panic::AssertUnwindSafe;
use std::path::PathBuf;

use outbox_runtime::DomainEvent;
use outbox_runtime::broker::Topics;
use schemars::JsonSchema;

use crate::asyncapi;
use crate::description::Description;
use crate::error::{ContractError, Violation};
use crate::event::{EventType, encode};
use crate::files::{self, Update, stem};
use crate::needs::Needs;
use crate::published::Published;
use crate::registered::Registered;
use crate::schema::Schemas;

/// What [`Contracts::run`] does with files that are missing or lack a compatible change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mode {
    /// Fails with [`ContractError::Outdated`].
    Check,
    /// Writes them. It never accepts a breaking change, and never deletes a version, a sample or its schema.
    Write,
}

impl Mode {
    pub(crate) fn from_env() -> Result<Self, ContractError> {
        let variable = |name| {
            env::var_os(name)
                .unwrap_or_default()
                .to_string_lossy()
                .trim()
                .to_lowercase()
        };
        let is_ci = !matches!(variable("CI").as_str(), "" | "0" | "false");
        match variable("OUTBOX_CONTRACTS").as_str() {
            "" | "check" => Ok(Self::Check),
            "write" if !is_ci => Ok(Self::Write),
            "write" => Err(ContractError::Setup(
                "`OUTBOX_CONTRACTS=write` is refused because `CI` is set; write the files on your machine, and commit them"
                    .to_owned(),
            )),
            other => Err(ContractError::Setup(format!(
                "`OUTBOX_CONTRACTS` must be `write` or `check`, got {other:?}"
            ))),
        }
    }

    pub(crate) fn apply(self, updates: Vec<Update>) -> Result<(), ContractError> {
        match self {
            Self::Write => updates.iter().try_for_each(Update::write),
            Self::Check if updates.is_empty() => Ok(()),
            Self::Check => Err(ContractError::Outdated(
                updates.into_iter().map(|one| one.path).collect(),
            )),
        }
    }
}

/// The events of a service, and the folder with their committed samples and schemas.
#[derive(Debug)]
#[must_use = "call `check`"]
pub struct Contracts {
    service: String,
    folder: PathBuf,
    topics: Topics,
    modules: Vec<String>,
    events: Vec<EventType>,
    ignored: Vec<EventType>,
    /// Why a sample can't be encoded.
    invalid_sample: Option<String>,
    /// It refers to registrations, which never change.
    description: Option<AssertUnwindSafe<Description>>,
}

/// The files in `publishes/`, by event and version.
type Files = BTreeMap<(String, u32), Published>;

impl Contracts {
    /// Starts the contracts of a service. In a test, a relative `folder` is in the package's root.
    pub fn in_folder(service: impl Into<String>, folder: impl Into<PathBuf>) -> Self {
        Self {
            service: service.into(),
            folder: folder.into(),
            topics: Topics::default(),
            modules: Vec::new(),
            events: Vec::new(),
            ignored: Vec::new(),
            invalid_sample: None,
            description: None,
        }
    }

    /// Starts the contracts with the name, the folder and the modules of a description. The test then checks both.
    pub fn of(description: Description) -> Self {
        let contracts = Self::in_folder(&description.app.service, &description.folder);
        Self {
            modules: description.modules.clone(),
            description: Some(AssertUnwindSafe(description)),
            ..contracts
        }
    }

    /// Adds an event that the service publishes, with a sample. Call it again for more samples.
    ///
    /// The sample is written into a committed file, so it must not contain real data.
    pub fn publishes<E: DomainEvent + JsonSchema>(mut self, sample: E) -> Self {
        self.event::<E>()
            .schemas
            .get_or_insert_with(Schemas::of::<E>);
        self.publishes_without_schema(sample)
    }

    /// Like [`publishes`](Self::publishes), for a type without `JsonSchema`.
    ///
    /// Only the samples are checked, so an added variant is not found. Give each optional field a
    /// value, and each variant a sample.
    pub fn publishes_without_schema<E: DomainEvent>(mut self, sample: E) -> Self {
        match encode(&sample) {
            Ok(payload) => self.event::<E>().samples.push(payload),
            Err(reason) => self.invalid_sample = Some(reason),
        }
        self
    }

    /// Adds an event of another service that this one handles. `needs.json` lists it with its schema.
    pub fn handles<E: DomainEvent + JsonSchema>(mut self) -> Self {
        self.event::<E>()
            .schemas
            .get_or_insert_with(Schemas::of::<E>);
        self.handles_without_schema::<E>()
    }

    /// Like [`handles`](Self::handles), for a type without `JsonSchema`. Its producer can check only the versions.
    pub fn handles_without_schema<E: DomainEvent>(mut self) -> Self {
        self.event::<E>().is_handled = true;
        self
    }

    /// Declares that an event and its older versions have no contract.
    pub fn ignores<E: DomainEvent>(mut self) -> Self {
        self.ignored.push(EventType::of::<E>());
        self
    }

    /// Limits the service to the events and handlers in a module or crate, such as `shop::ordering`. It can be
    /// repeated. Default: the whole test program.
    pub fn in_module(mut self, path: impl Into<String>) -> Self {
        self.modules.push(path.into());
        self
    }

    /// Sets the topics, which are the channels in `asyncapi.json`. Default: `outbox.events`.
    pub fn topics(mut self, topics: Topics) -> Self {
        self.topics = topics;
        self
    }

    /// Checks the contracts. With the environment variable `OUTBOX_CONTRACTS=write`, it also updates the files.
    ///
    /// # Errors
    /// Those of [`run`](Self::run). [`ContractError::Setup`] if the variable has another value, or asks to write while
    /// the variable `CI` is set.
    pub fn check(self) -> Result<(), ContractError> {
        self.run(Mode::from_env()?)
    }

    /// Like [`check`](Self::check), without environment variables.
    ///
    /// # Errors
    /// [`ContractError::Broken`] with all violations; no file is then written. [`ContractError::Outdated`] in
    /// [`Mode::Check`]. [`ContractError::File`] for an invalid file. [`ContractError::Setup`] if the test names no
    /// event, or a sample can't be encoded. After [`of`](Self::of), also those of [`Description::run`].
    pub fn run(mut self, mode: Mode) -> Result<(), ContractError> {
        self.validate()?;
        self.events.sort_by_key(EventType::id);
        let registered = Registered::in_modules(&self.modules)?;
        let mut files = self.read_published()?;
        let mut violations = registered.forgotten(&self.events, &self.ignored);
        violations.extend(files.values().flat_map(|file| file.check(&self.events)));
        let published = || self.events.iter().filter(|event| event.is_published());
        for event in published() {
            let file = files.entry((event.name.to_owned(), event.version));
            violations.extend(file.or_insert_with(|| Published::new(event)).update(event));
        }
        let current = published()
            .filter_map(|event| Some((event, files.get(&(event.name.to_owned(), event.version))?)));
        let current: Vec<_> = current.collect();
        let mut violations = one_for_each_field(violations);
        violations.extend(self.check_consumers(&files, &current)?);
        if !violations.is_empty() {
            return Err(ContractError::Broken(violations));
        }
        let described = self
            .description
            .as_deref()
            .map(|description| description.update(mode))
            .transpose()?;
        let mut updates = self.updates(&registered, &current)?;
        updates.extend(described.flatten());
        mode.apply(updates)
    }

    #[allow(clippy::indexing_slicing, reason = "the index was just found or added")]
    fn event<E: DomainEvent>(&mut self) -> &mut EventType {
        let found = self
            .events
            .iter()
            .position(|event| event.id() == (E::NAME, E::VERSION));
        let index = found.unwrap_or_else(|| {
            self.events.push(EventType::of::<E>());
            self.events.len() - 1
        });
        &mut self.events[index]
    }

    fn validate(&self) -> Result<(), ContractError> {
        let problem = match &self.invalid_sample {
            Some(reason) => format!("a sample is invalid: {reason}"),
            None if self.events.is_empty() => {
                "the test names no event; add `.publishes(sample)` or `.handles::<Event>()`"
                    .to_owned()
            }
            None => return Ok(()),
        };
        Err(ContractError::Setup(problem))
    }

    fn path_of(&self, file: &Published) -> PathBuf {
        self.folder
            .join("publishes")
            .join(stem(file.id()) + ".json")
    }

    fn read_published(&self) -> Result<Files, ContractError> {
        let mut all = Files::new();
        for (path, file) in files::read_all::<Published>(&self.folder.join("publishes"))? {
            if path != self.path_of(&file) {
                let problem = format!(
                    "has {} v{}; rename it to `{}.json`",
                    file.event,
                    file.version,
                    stem(file.id())
                );
                return Err(files::invalid(&path, problem));
            }
            all.insert((file.event.clone(), file.version), file);
        }
        Ok(all)
    }

    fn check_consumers(
        &self,
        files: &Files,
        current: &[(&EventType, &Published)],
    ) -> Result<Vec<Violation>, ContractError> {
        let is_retired =
            |file: &&Published| current.iter().all(|(event, _)| event.name != file.event);
        let mut violations = Vec::new();
        for (path, needs) in files::read_all::<Needs>(&self.folder.join("consumers"))? {
            if !files.values().any(|file| needs.has(&file.event)) {
                let problem =
                    "has none of this service's events; compare their names, or remove the file";
                return Err(files::invalid(&path, problem));
            }
            let of_current = current
                .iter()
                .flat_map(|(event, file)| needs.check(event, file));
            violations.extend(one_for_each_field(of_current.collect()));
            violations.extend(
                files
                    .values()
                    .filter(is_retired)
                    .filter_map(|file| needs.check_retired(file)),
            );
        }
        Ok(violations)
    }

    fn updates(
        &self,
        registered: &Registered,
        current: &[(&EventType, &Published)],
    ) -> Result<Vec<Update>, ContractError> {
        let mut updates = Vec::new();
        for (_, file) in current {
            updates.extend(Update::of(self.path_of(file), file)?);
        }
        let path = self.folder.join("needs.json");
        let needs = Needs::new(
            &self.service,
            &self.events,
            registered,
            files::read(&path)?.as_ref(),
        );
        updates.extend(Update::of(path, &needs)?);
        let document =
            asyncapi::document(&self.service, &self.topics, &self.events, current, &needs);
        updates.extend(Update::of(self.folder.join("asyncapi.json"), &document)?);
        Ok(updates)
    }
}

/// Keeps the first violation of each field. Schemas, samples and both directions often show the same change.
fn one_for_each_field(all: Vec<Violation>) -> Vec<Violation> {
    let mut kept: Vec<Violation> = Vec::new();
    for one in all {
        let mut of_event = kept
            .iter()
            .filter(|other| other.event == one.event && other.version == one.version);
        // The error of a decoder has the field in its text.
        let is_repeated =
            of_event.any(
                |other| match one.field.is_empty() && !other.field.is_empty() {
                    true => one.problem.contains(&format!("`{}`", other.field)),
                    false => {
                        other.field == one.field
                            && (!one.field.is_empty() || other.problem == one.problem)
                    }
                },
            );
        if !is_repeated {
            kept.push(one);
        }
    }
    kept
}
