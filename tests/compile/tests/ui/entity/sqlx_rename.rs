use outbox_runtime::entity;

#[entity]
#[derive(sqlx::FromRow)]
pub struct Line {
    id: i64,
    #[sqlx(rename = "qty")]
    quantity: i32,
}

fn main() {}
