use outbox_runtime::prelude::*;

#[value_object(check = Self::check)]
struct Period {
    from: i64,
    to: i64,
}

impl Period {
    fn check(&self) -> Result<(), ()> {
        (self.from <= self.to).ok_or(())
    }
}

// The attribute does not see this impl.
macro_rules! as_unit {
    ($name:ident, $trait:path) => {
        impl $trait for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_unit()
            }
        }
    };
}

as_unit!(Period, serde::Serialize);

fn main() {}
