//! Loads that demand the version that a client has seen.

use crate::domain::Aggregate;
use crate::store::{Backend, Error, Stores};
use crate::unit_of_work::work::UnitOfWork;

/// The versions of an aggregate that a client accepts, for [`Outbox::execute`](crate::Outbox::execute) and
/// [`UnitOfWork::get_if_match`].
///
/// With the feature `axum`, it is an extractor for the header `If-Match`. The entity tag of version 7 is `"7"`.
///
/// ```
/// use outbox_runtime::IfMatch;
///
/// assert_eq!(IfMatch::parse(r#""7""#), Some(IfMatch::from(7)));
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IfMatch {
    /// `None` accepts each version.
    versions: Option<Vec<i64>>,
    /// The versions in tags that a proxy has changed.
    weak: Vec<i64>,
}

/// What Apache and Caddy append to the tag of a compressed response.
const ENCODINGS: [&str; 3] = ["-gzip", "-br", "-zstd"];

const BLANKS: [char; 2] = [' ', '\t'];

impl IfMatch {
    /// Parses the value of the header `If-Match`: `*`, or a list of entity tags. Returns `None` if it is invalid.
    ///
    /// As RFC 9110 requires, a weak tag such as `W/"7"` matches no version, unless you call [`accept_weak`](Self::accept_weak).
    pub fn parse(header: &str) -> Option<Self> {
        if header.trim_matches(BLANKS) == "*" {
            return Some(None.into());
        }
        let (mut strong, mut weak, mut rest) = (Vec::new(), Vec::new(), header);
        loop {
            rest = rest.trim_start_matches([' ', '\t', ',']);
            if rest.is_empty() {
                let versions = Some(strong);
                return Some(Self { versions, weak });
            }
            let marked = rest.strip_prefix("W/");
            // A tag can contain a comma.
            let (tag, after) = marked.unwrap_or(rest).strip_prefix('"')?.split_once('"')?;
            rest = after.trim_start_matches(BLANKS);
            if !rest.is_empty() && !rest.starts_with(',') {
                return None;
            }
            let encoded = ENCODINGS.iter().find_map(|end| tag.strip_suffix(end));
            let tag = encoded.unwrap_or(tag);
            // Tags are compared as texts, so "07" is not version 7.
            let version = tag.parse().ok().filter(|one: &i64| one.to_string() == tag);
            match marked.or(encoded) {
                Some(_) => weak.extend(version),
                None => strong.extend(version),
            }
        }
    }

    /// Also accepts a tag that a proxy has changed when it compressed the response: `W/"7"` or `"7-gzip"`.
    ///
    /// That is safe if your service has made the tag from the aggregate's version, which compression does not change.
    #[must_use]
    pub fn accept_weak(mut self) -> Self {
        if let Some(versions) = &mut self.versions {
            versions.append(&mut self.weak);
        }
        self
    }

    pub(in crate::unit_of_work) fn check<A: Aggregate>(&self, aggregate: &A) -> Result<(), Error> {
        match aggregate.root().version() {
            version if self.accepts(version) => Ok(()),
            version => Err(Error::VersionMismatch {
                aggregate_type: A::TYPE,
                version,
                is_weak: self.weak.contains(&version),
            }),
        }
    }

    fn accepts(&self, version: i64) -> bool {
        self.versions
            .as_ref()
            .is_none_or(|all| all.contains(&version))
    }
}

/// Accepts one version, such as that in a hidden field of a form.
impl From<i64> for IfMatch {
    fn from(version: i64) -> Self {
        Self {
            versions: Some(vec![version]),
            weak: Vec::new(),
        }
    }
}

/// A request without the header accepts each version.
impl From<Option<Self>> for IfMatch {
    fn from(header: Option<Self>) -> Self {
        header.unwrap_or(Self {
            versions: None,
            weak: Vec::new(),
        })
    }
}

/// Conditional requests.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Loads an aggregate if it still has the version that the client has seen: an `i64` or an [`IfMatch`].
    ///
    /// It locks the row, like [`get_for_update`](Self::get_for_update). So of several requests with one version, the
    /// first can save, and the others fail here.
    ///
    /// # Errors
    /// [`Error::VersionMismatch`] for another version, which [`retry`](crate::Outbox::retry) does not repeat, and the
    /// errors of [`get`](Self::get).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn get_if_match<A: Aggregate>(
        &mut self,
        id: &A::Id,
        seen: impl Into<IfMatch>,
    ) -> Result<A, Error>
    where
        DB: Stores<A>,
    {
        let seen = seen.into();
        let aggregate = self.get_for_update::<A>(id).await?;
        seen.check(&aggregate)?;
        Ok(aggregate)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_accepts_its_strong_tags_and_on_request_its_weak_ones() {
        let mut rng = fastrand::Rng::with_seed(9110);
        for _ in 0..1_000 {
            let (mut header, mut strong, mut all) = (String::new(), Vec::new(), Vec::new());
            for _ in 0..rng.usize(0..5) {
                let version = rng.i64(0..12);
                let shapes = [
                    r#""N""#,
                    r#"W/"N""#,
                    r#""N-gzip""#,
                    r#""N-old""#,
                    r#""0N""#,
                    r#""+N""#,
                    r#""N,N""#,
                    r#""*""#,
                ];
                let shape = rng.usize(0..shapes.len());
                strong.extend((shape == 0).then_some(version));
                all.extend((shape < 3).then_some(version));
                header += &shapes[shape].replace('N', &version.to_string());
                header += rng.choice([",", " ,\t", ", ,"]).unwrap();
            }
            let parsed = IfMatch::parse(header.trim_end_matches(',')).unwrap();
            for version in 0..12 {
                assert_eq!(
                    (
                        parsed.accepts(version),
                        parsed.clone().accept_weak().accepts(version)
                    ),
                    (strong.contains(&version), all.contains(&version)),
                    "{header}"
                );
            }
        }
    }

    #[test]
    fn an_invalid_header_is_refused() {
        for header in [
            "7",
            r#""7"#,
            r#""7" "8""#,
            r#"*, "7""#,
            r#"w/"7""#,
            "W/",
            "'7'",
        ] {
            assert_eq!(IfMatch::parse(header), None, "{header}");
        }
    }
}
