//! Decides what to send for a subject, and explains a refusal.

use anyhow::Result;
use serde_json::Value;

use crate::registry::{Registry, Verdict};
use crate::schema::Revision;
use crate::subjects::Subject;

/// The rules that accept what the contracts test allows, each with its kind of change.
const REMEDIES: [(&str, &str); 3] = [
    ("FORWARD", "an added field"),
    (
        "BACKWARD",
        "an added variant or a field that has become optional",
    ),
    ("NONE", "both kinds of change"),
];

const STRICT: &str = "the subject's newest schema is that of outbox-registry 0.1.23, which can reject earlier messages";

pub(crate) struct Publisher {
    pub(crate) registry: Registry,
    /// The value of `--compatibility`, in upper case.
    pub(crate) rule: Option<String>,
    pub(crate) is_dry_run: bool,
}

impl Publisher {
    /// Returns what was done, or why the registry refuses the schema.
    pub(crate) fn publish(&self, subject: &Subject) -> Result<Result<String, String>> {
        let (name, Some(revision)) = (&subject.name, subject.revisions.last()) else {
            let skipped = "skipped, because it has no schema; derive `JsonSchema` on the event";
            return Ok(Ok(skipped.to_owned()));
        };
        let (schema, unchanged) = (revision.schema(), Ok(Ok("unchanged".to_owned())));
        if self.registry.has(name, &schema)? {
            return unchanged;
        }
        let newest = self.registry.newest(name)?;
        if let Some(strict) = revision.strict_schema() {
            if newest.as_ref() == Some(&strict) {
                return Ok(Ok(self.replace_strict(name, &schema)));
            }
            // The files are older than the subject's newest schema, which must stay the newest.
            if self.registry.has(name, &strict)? {
                return unchanged;
            }
        }
        let mut strict = subject.revisions.iter().filter_map(Revision::strict_schema);
        let follows_strict = strict.any(|strict| Some(&strict) == newest.as_ref());
        let (verdict, done) = self.send(name, &schema, newest.is_some())?;
        Ok(match verdict {
            Verdict::Accepted => Ok(done.to_owned()),
            Verdict::Incompatible(reason) => Err(format!(
                "the subject's compatibility rule refuses it ({reason}); {}",
                self.remedy(follows_strict)
            )),
            Verdict::Invalid(reason) => Err(format!(
                "the registry can't read it as JSON Schema draft 7: {reason}; change the event's `JsonSchema`"
            )),
            Verdict::NotAllowed(reason) => Err(format!(
                "the registry has answered 422 ({reason}); check that it allows the subject's name, and is not read-only"
            )),
        })
    }

    /// Returns the verdict, and the text for an accepted schema.
    fn send(&self, name: &str, schema: &Value, exists: bool) -> Result<(Verdict, &'static str)> {
        Ok(match (self.is_dry_run, self.rule.as_deref()) {
            (true, None) if exists => (self.registry.check(name, schema)?, "would be published"),
            (true, None | Some("NONE")) => (Verdict::Accepted, "would be published"),
            (true, Some(_)) => (
                Verdict::Accepted,
                "would be sent; a dry run can't check a rule that is not set",
            ),
            (false, rule) => {
                if let Some(rule) = rule.filter(|_| exists) {
                    self.registry.set_rule(name, rule)?;
                }
                (self.registry.add(name, schema)?, "published")
            }
        })
    }

    /// Replaces the schema that version 0.1.23 has published for the same event, and returns what was done.
    ///
    /// The event has not changed, so no result fails the run.
    fn replace_strict(&self, name: &str, schema: &Value) -> String {
        // A CI often passes FORWARD, which refuses the replacement. So the subject's own rule comes first.
        if !self.is_dry_run
            && self.rule.is_some()
            && matches!(self.registry.add(name, schema), Ok(Verdict::Accepted))
        {
            return "published".to_owned();
        }
        let reason = match self.send(name, schema, true) {
            Ok((Verdict::Accepted, done)) => return done.to_owned(),
            Ok((
                Verdict::Incompatible(reason)
                | Verdict::Invalid(reason)
                | Verdict::NotAllowed(reason),
                _,
            )) => reason,
            Err(error) => format!("{error:#}"),
        };
        let remedy = match self.rule.as_deref() {
            Some("NONE") => "remove that cause, and repeat the command",
            Some("BACKWARD" | "BACKWARD_TRANSITIVE") => "run once with `--compatibility NONE`",
            _ => "run once with `--compatibility BACKWARD`",
        };
        format!(
            "unchanged, but {STRICT}. The registry refuses its replacement ({reason}); {remedy}"
        )
    }

    /// What to do about an incompatible schema. It never names the rule that was given.
    fn remedy(&self, follows_strict: bool) -> String {
        let given = self.rule.as_deref().unwrap_or_default();
        let options = match given {
            "NONE" => return "give the event a new version".to_owned(),
            // Its replacement needs BACKWARD, and an added field needs FORWARD.
            _ if follows_strict => {
                format!("run once with `--compatibility NONE`, because {STRICT}")
            }
            _ => {
                let others = REMEDIES.iter().filter(|(rule, _)| !given.starts_with(rule));
                let others =
                    others.map(|(rule, change)| format!("`--compatibility {rule}` for {change}"));
                format!("repeat with {}", Vec::from_iter(others).join(", or "))
            }
        };
        format!("if the contracts test passes, {options}. Otherwise, give the event a new version")
    }
}
