//! Runs one operation of the store on a connection of its own.
//!
//! These are macros, because a function with an async closure would add two futures to compile for each call. For
//! several operations on one connection, use `Service::connection` or `Service::write_connection`.

/// Acquires a connection, awaits a method of the store with it, and releases it. Returns a `Result<_, Error>`.
///
/// In `store_read!(service, "reading sagas", find_saga(key))`, the text names the operation in an error.
macro_rules! store_read {
    ($service:expr, $operation:expr, $method:ident($($argument:expr),* $(,)?)) => {
        match $service.connection().await {
            Ok(mut connection) => {
                let result = $service.store.$method(&mut *connection, $($argument),*).await;
                result.map_err($crate::store::Error::database($operation))
            }
            Err(error) => Err(error),
        }
    };
}

/// Like [`store_read!`], for a method that writes. It commits if the method succeeds.
macro_rules! store_write {
    ($service:expr, $operation:expr, $method:ident($($argument:expr),* $(,)?)) => {
        match $service.write_connection().await {
            Ok(mut writing) => {
                let result = $service.store.$method(writing.connection(), $($argument),*).await;
                match result {
                    Ok(value) => writing.finish().await.map(|()| value),
                    Err(error) => Err($crate::store::Error::database($operation)(error)),
                }
            }
            Err(error) => Err(error),
        }
    };
}

pub(crate) use {store_read, store_write};
