use crate::domain::Metadata;

/// The names of renamed consumers.
///
/// The tables keep the first name of a consumer, its *stored* name. So all releases share its keys and parked messages,
/// and a rename changes no rows. People see the newest name. See `docs/decisions/renamed-consumers.md`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ConsumerNames {
    /// Pairs of a stored name and a later one, the newest last.
    renames: Vec<(String, String)>,
}

impl ConsumerNames {
    /// Makes `name` the newest name of a consumer.
    pub(crate) fn rename(&mut self, stored: &str, name: &str) {
        if self.shown(stored) != name {
            self.renames.push((stored.to_owned(), name.to_owned()));
        }
    }

    /// The stored name for any name of a consumer.
    pub(crate) fn stored<'a>(&'a self, name: &'a str) -> &'a str {
        let found = self.renames.iter().rfind(|(_, later)| later == name);
        found.map_or(name, |(stored, _)| stored)
    }

    /// The newest name for a stored one.
    pub(crate) fn shown<'a>(&'a self, stored: &'a str) -> &'a str {
        let found = self.renames.iter().rfind(|(first, _)| first == stored);
        found.map_or(stored, |(_, name)| name)
    }

    /// The other names of a consumer, the newest last.
    pub(crate) fn later(&self, stored: &str) -> Vec<String> {
        let own = self.renames.iter().filter(|one| one.0 == stored);
        own.map(|(_, name)| name.clone()).collect()
    }

    /// Replaces a stored name by the newest one.
    pub(crate) fn show(&self, consumer: &mut Option<String>) {
        *consumer = consumer.as_deref().map(|name| self.shown(name).to_owned());
    }

    /// Whether an event is for a consumer of this group. A republished event can have any name of its consumer.
    pub(crate) fn is_recipient(&self, metadata: &Metadata, group: &str, stored: &str) -> bool {
        let only = metadata.republished_for();
        only.is_none_or(|name| self.stored(name) == stored && metadata.is_for(group, name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_name_leads_to_the_stored_one_and_the_newest_is_shown() {
        let mut names = ConsumerNames::default();
        names.rename("mail", "mail");
        assert_eq!(names, ConsumerNames::default());
        for newest in ["post", "letters", "mail"] {
            names.rename("mail", newest);
            assert_eq!(names.shown("mail"), newest);
        }
        for name in ["mail", "post", "letters"] {
            assert_eq!(names.stored(name), "mail");
        }
        assert_eq!((names.stored("sms"), names.shown("sms")), ("sms", "sms"));
    }
}
