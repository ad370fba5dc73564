//! What protects the user's browser: the headers of each response, and the check against forged forms.

use axum::http::{HeaderMap, HeaderValue};
use axum::response::Response;

use crate::failure::{Failure, Result};

const HEADERS: [(&str, &str); 7] = [
    (
        "content-security-policy",
        "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; \
         frame-ancestors 'none'",
    ),
    ("x-content-type-options", "nosniff"),
    // With `no-referrer`, browsers send `Origin: null` with a form.
    ("referrer-policy", "same-origin"),
    ("cross-origin-opener-policy", "same-origin"),
    ("cross-origin-resource-policy", "same-origin"),
    ("cache-control", "no-store"),
    // nginx would hold back the progress of a change.
    ("x-accel-buffering", "no"),
];

pub(crate) async fn add_headers(mut response: Response) -> Response {
    for (name, value) in HEADERS {
        let entry = response.headers_mut().entry(name);
        entry.or_insert(HeaderValue::from_static(value));
    }
    response
}

/// Accepts a form only if the browser says that it comes from the console's own origin.
///
/// A page can't set these headers. Browsers send `Sec-Fetch-Site` over HTTPS and to loopback, and `Origin` always.
pub(crate) fn check_origin(headers: &HeaderMap) -> Result<()> {
    let header = |name| headers.get(name).and_then(|value| value.to_str().ok());
    let is_own = match (header("sec-fetch-site"), header("origin")) {
        (Some(site), _) => site == "same-origin",
        (None, Some(origin)) => origin.split_once("://").is_some_and(|(_, origin)| {
            let mut hosts = ["host", "x-forwarded-host"].into_iter().filter_map(header);
            hosts.any(|host| host.eq_ignore_ascii_case(origin))
        }),
        (None, None) => false,
    };
    match is_own {
        true => Ok(()),
        false => Err(Failure::forbidden(
            "the form does not come from this console, so nothing was changed; open the page again. A proxy must \
             pass on `Host` or set `X-Forwarded-Host`",
        )),
    }
}
