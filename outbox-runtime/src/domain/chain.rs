use super::envelope::Metadata;

/// The header with the [`Chain`] of an event. Its name is valid as an attribute of CloudEvents.
pub(crate) const CHAIN_HEADER: &str = "eventchain";
/// The maximum size of that header.
const MAX_BYTES: usize = 1_024;

/// The handlers that have led to an event, each with the number of its runs, in the order of their first runs.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Chain(Vec<(String, u32)>);

impl Chain {
    /// The chain of a message. Returns `None` if it has none or an invalid one.
    pub(crate) fn of(metadata: &Metadata) -> Option<Self> {
        Self::parse(metadata.headers.get(CHAIN_HEADER)?)
    }

    fn parse(header: &str) -> Option<Self> {
        let header = Some(header).filter(|header| header.len() <= MAX_BYTES)?;
        let steps: Vec<(String, u32)> = serde_json::from_str(header).ok()?;
        let is_printable = |(step, _): &(String, u32)| !step.contains(char::is_control);
        steps.iter().all(is_printable).then_some(Self(steps))
    }

    /// Counts a run of a handler, and returns the number of its runs.
    pub(crate) fn add(&mut self, step: &str) -> u32 {
        let Some((_, runs)) = self.0.iter_mut().find(|(known, _)| known == step) else {
            self.0.push((step.to_owned(), 1));
            return 1;
        };
        *runs = runs.saturating_add(1);
        *runs
    }

    /// The handlers that have run more than once.
    pub(crate) fn repeated(&self) -> Vec<&str> {
        let repeated = self.0.iter().filter(|(_, runs)| *runs > 1);
        repeated.map(|(step, _)| step.as_str()).collect()
    }

    /// The value of the header. If it is too long, it leaves out the oldest of the handlers with the fewest runs.
    pub(crate) fn into_header(mut self) -> String {
        loop {
            // Serializing texts and numbers can't fail.
            let header = serde_json::to_string(&self.0).unwrap_or_default();
            let steps = self.0.iter().enumerate();
            match steps.min_by_key(|(_, (_, runs))| *runs) {
                Some((index, _)) if header.len() > MAX_BYTES => self.0.remove(index),
                _ => return header,
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_chain_keeps_the_handlers_that_repeat() {
        let mut chain = Chain::default();
        chain.add("a");
        for round in 2..100 {
            assert_eq!(chain.add("a"), round);
            chain.add(&format!("{round:0>100}"));
            chain = Chain::parse(&chain.into_header()).unwrap();
            assert_eq!(chain.repeated(), ["a"]);
        }
    }

    #[test]
    fn an_invalid_header_is_not_a_chain() {
        let long = format!(r#"[["{}",1]]"#, "a".repeat(MAX_BYTES));
        for header in ["", "7", r#"[["a",-1]]"#, r#"[["\u001b[2J",2]]"#, &long] {
            assert_eq!(Chain::parse(header), None, "{header}");
        }
        let mut full = Chain::parse(r#"[["a",4294967295]]"#).unwrap();
        assert_eq!(full.add("a"), u32::MAX);
    }
}
