/// Provides `delivery.attempt` through `Deref`. A field would break programs that create a `Delivery` from its
/// fields.
#[doc(hidden)]
#[derive(Debug)]
pub struct Attempt {
    /// Above 1 if the adapter knows that the message is redelivered.
    #[deprecated = "the inbox detects redeliveries"]
    pub attempt: u32,
}

impl Attempt {
    pub(crate) const FIRST: Self = Self::new(1);

    pub(crate) const fn new(attempt: u32) -> Self {
        Self { attempt }
    }
}
