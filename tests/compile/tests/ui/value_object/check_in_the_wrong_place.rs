use outbox_runtime::prelude::*;

#[value_object(children, check = Self::check)]
struct Tags(Vec<String>);

#[value_object]
struct Money {
    #[value_object(check = is_positive)]
    cents: i64,
}

#[value_object(serde = custom)]
struct Plate(String);

fn main() {}
