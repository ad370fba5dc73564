use std::io;

/// Resolves when the process receives SIGINT (Ctrl-C) or SIGTERM.
///
/// [`App::run`](super::App::run) uses it. Pass it also to a web server in the same process, so that both shut
/// down on the same signal:
///
/// ```ignore
/// let server = axum::serve(listener, router).with_graceful_shutdown(shutdown_signal());
/// let server = tokio::spawn(server.into_future());
/// app.run().await?; // an app that can't start ends the program
/// server.await??;
/// ```
///
/// After the call, these signals no longer end the process, even if you drop the future. On systems other than
/// Unix it resolves only on Ctrl-C.
///
/// # Panics
/// Outside of a tokio runtime with I/O enabled. `#[tokio::main]` enables I/O.
///
/// # Cancel safety
/// If you drop the future, a received signal is lost. To wait again, poll the same future.
pub fn shutdown_signal() -> impl Future<Output = ()> + Send + 'static {
    #[cfg(unix)]
    {
        use tokio::signal::unix::SignalKind;
        let interrupt = receive(SignalKind::interrupt());
        let terminate = receive(SignalKind::terminate());
        async {
            tokio::select! {
                () = interrupt => {}
                () = terminate => {}
            }
        }
    }
    #[cfg(not(unix))]
    async {
        if let Err(error) = tokio::signal::ctrl_c().await {
            wait_forever(&error).await;
        }
    }
}

#[cfg(unix)]
fn receive(kind: tokio::signal::unix::SignalKind) -> impl Future<Output = ()> + Send + 'static {
    let listener = tokio::signal::unix::signal(kind);
    async {
        match listener {
            Ok(mut signal) => {
                signal.recv().await;
            }
            Err(error) => wait_forever(&error).await,
        }
    }
}

/// Without a listener, a signal ends the process.
async fn wait_forever(error: &io::Error) {
    tracing::warn!(%error, "can't listen for shutdown signals; a signal will end the process without a graceful shutdown");
    std::future::pending().await
}
