//! The one filter for secrets. It finds them by their place in a text, and keeps the rest, which names the cause.
//!
//! The functions that find secrets get the text in lower case, which has the same offsets.

use std::borrow::Cow;
use std::collections::HashMap;
use std::ops::Range;

const HIDDEN: &str = "***";
/// The ends of the names of passwords.
const PASSWORDS: &str = "password passwd pwd passphrase";
/// The ends of the names of other secrets.
const KEYS: &str = "secret token apikey api_key api-key accesskey access_key accountkey secretkey secret_key private_key signature";
/// The names of secrets in the query of a URL.
const IN_QUERY: &str = "pass key subscription-key sig auth jwt";
const HTTP_SCHEMES: &str = "http https ws wss";
/// In these URLs, a user without a password is no secret. In others, it can be a token.
const USER_SCHEMES: &str = "postgres postgresql mysql mariadb sqlite sip ssh file";
/// A lower number after a colon is more likely the start of a password.
const MIN_PORT: u16 = 20;
/// The bytes of a URL that are searched. The limit bounds the time for a long text.
const MAX_CREDENTIALS: usize = 8_192;

/// Replaces passwords and tokens by `***`.
///
/// It finds them in URLs, in parameters such as `password=..` and `api_key=..`, in such fields of JSON and of `Debug`
/// output, and in HTTP headers such as `Authorization`. People don't percent-encode passwords, so one can contain any
/// character. A parameter ends at a space or at its closing quote.
///
/// ```
/// use outbox_runtime::inspect::text::hide_passwords;
///
/// let error = "smtp://shop:s3cret@mail:587 refused ada@example.org";
/// assert_eq!(hide_passwords(error), "smtp://shop:***@mail:587 refused ada@example.org");
/// ```
pub fn hide_passwords(text: &str) -> Cow<'_, str> {
    let parts = secrets(&text.to_ascii_lowercase()).collect();
    replace(text, parts)
}

/// A part of a text, and what stands in its place.
pub(super) type Replacement = (Range<usize>, &'static str);

/// Finds the passwords of an error, and all of its HTTP URLs but the scheme, the host and the port. A webhook has its
/// secret in the path, where no name marks it.
pub(super) fn secrets_of_error(text: &str) -> Vec<Replacement> {
    let lower = text.to_ascii_lowercase();
    let of_urls = [in_http_urls(&lower), in_parsed_urls(&lower)].concat();
    let of_urls = of_urls.into_iter().map(|part| (part, ""));
    of_urls.chain(secrets(&lower)).collect()
}

/// Parts that overlap get one replacement, that of the first.
pub(super) fn replace(text: &str, mut parts: Vec<Replacement>) -> Cow<'_, str> {
    parts.retain(|(part, _)| !part.is_empty());
    if parts.is_empty() {
        return Cow::Borrowed(text);
    }
    parts.sort_by_key(|(part, _)| part.start);
    let mut shown = String::new();
    let mut done = 0;
    for (part, replacement) in parts {
        if let Some(before) = text.get(done..part.start) {
            shown.push_str(before);
            shown.push_str(replacement);
        }
        done = done.max(part.end);
    }
    shown.push_str(text.get(done..).unwrap_or_default());
    Cow::Owned(shown)
}

fn secrets(text: &str) -> impl Iterator<Item = Replacement> {
    in_urls(text)
        .chain(in_values(text))
        .chain(in_authorizations(text))
        .map(|secret| (secret, HIDDEN))
}

/// Finds the credentials of each HTTP URL, and what follows its port.
fn in_http_urls(text: &str) -> Vec<Range<usize>> {
    let credentials: HashMap<_, _> = in_urls(text).map(|one| (one.start, one.end + 1)).collect();
    let mut parts = Vec::new();
    let mut done = 0;
    for (colon, _) in text.match_indices(':') {
        let scheme = text.split_at(colon).0;
        let rest = text.split_at(colon + 1).1;
        // JSON can escape a slash.
        let has_slash = rest.trim_start_matches('\\').starts_with('/');
        if colon < done || !has_slash || !ends_with_any(scheme, HTTP_SCHEMES) {
            continue;
        }
        let start = text.len() - rest.trim_start_matches(['/', '\\']).len();
        let host = credentials.get(&start).copied().unwrap_or(start);
        let path = text
            .split_at(host)
            .1
            .trim_start_matches(|c: char| c.is_alphanumeric() || "-._~%:[]{}".contains(c));
        let path_start = text.len() - path.len();
        done = path_start;
        if path.trim_start_matches('\\').starts_with(['/', '?', '#']) {
            let word = path.split([' ', '"', '`']).next().unwrap_or_default();
            // The punctuation belongs to the sentence.
            done += word.trim_end_matches(|c| ".,:;)]}>'\\".contains(c)).len();
        }
        parts.extend([start..host, path_start..done]);
    }
    parts
}

/// Finds the same in the `Debug` output of `url::Url`, which has a field for each part.
fn in_parsed_urls(text: &str) -> Vec<Range<usize>> {
    let mut parts = Vec::new();
    let mut end = text.len();
    for (start, _) in text.rmatch_indices("url { scheme: ") {
        let fields = text.get(start..end).unwrap_or_default();
        let fields = fields.split(" }").next().unwrap_or_default();
        let place = |name| start + fields.find(name).unwrap_or(fields.len());
        if fields.contains("\"http") {
            parts.push(place(", cannot_be_a_base: ")..place(", host: "));
            parts.push(place(", path: ")..start + fields.len());
        }
        end = start;
    }
    parts
}

fn ends_with_any(text: &str, ends: &str) -> bool {
    ends.split(' ').any(|end| text.ends_with(end))
}

fn in_urls(text: &str) -> impl Iterator<Item = Range<usize>> {
    let has_at_sign = text.contains('@');
    let schemes = text
        .match_indices(":/")
        .chain(text.match_indices(":\\/"))
        .filter(move |_| has_at_sign);
    schemes.filter_map(|(colon, _)| {
        let (scheme, rest) = text.split_at_checked(colon)?;
        let rest = rest.get(1..)?.trim_start_matches(['/', '\\']);
        let start = text.len() - rest.len();
        let rest = rest.get(..rest.floor_char_boundary(MAX_CREDENTIALS))?;
        // In a list of servers, each has its own credentials.
        let before_next = rest
            .split_once("://")
            .and_then(|(before, _)| before.rsplit_once(','));
        let rest = before_next
            .filter(|(_, scheme)| scheme.chars().all(char::is_alphabetic))
            .map_or(rest, |(own, _)| own);
        let authority = rest.split(['/', ' ', '"']).next()?;
        let is_web = ends_with_any(scheme, HTTP_SCHEMES);
        let host_end = authority
            .find(']')
            .filter(|_| authority.starts_with('['))
            .unwrap_or(0);
        let colon = authority.get(host_end..)?.find(':').map(|at| host_end + at);
        let password =
            colon.and_then(|at| Some((at + 1, password_length(rest.get(at + 1..)?, is_web)?)));
        let Some((from, length)) = password else {
            let user = authority.split('?').next()?.rfind('@')?;
            return (!ends_with_any(scheme, USER_SCHEMES)).then_some(start..start + user);
        };
        // Web APIs often take their key as the user.
        Some(if is_web { start } else { start + from }..start + from + length)
    })
}

/// `text` follows the colon after a user or a host. Returns the place of the `@` that ends a password.
fn password_length(text: &str, is_web: bool) -> Option<usize> {
    let url_end = text.find(' ').unwrap_or(text.len());
    let later = text.get(url_end..)?;
    let next_url = ["://", ":\\/"]
        .into_iter()
        .filter_map(|slashes| later.find(slashes))
        .min()
        .map_or(text.len(), |at| url_end + at);
    let port = text
        .split(|c: char| !c.is_alphanumeric() && c != '@')
        .next()?;
    let mut has_port = url_end == 0 || port.parse().is_ok_and(|port: u16| port >= MIN_PORT);
    let mut end = None;
    for (at, _) in text.get(..next_url)?.match_indices('@') {
        let before = text.get(..at)?;
        let after = text.get(at + 1..)?;
        let rest = after.trim_start_matches(|c: char| c.is_alphanumeric() || "-_.".contains(c));
        let host = after.strip_suffix(rest)?.trim_end_matches('.');
        let is_server = rest.starts_with('/')
            || rest
                .strip_prefix(':')
                .is_some_and(|port| port.starts_with(|c: char| c.is_ascii_digit()));
        let is_address = host.contains('.') && host.ends_with(char::is_alphabetic);
        let ends_password = if !has_port && end.is_none() {
            true
        } else if at < url_end && !before.contains("\",") {
            // `http://host:8080/users/ada@example.org` and `smtp://host:25?to=ada@example.org` have none.
            let is_in_query = before
                .split_once('?')
                .is_some_and(|(_, query)| query.contains('='));
            !(is_web && has_port && before.contains('/')) && (is_server || !is_in_query)
        } else {
            // It is in the text after the URL, unless the password has a space.
            !before.ends_with([' ', '`', '\'', '"']) && (is_server || !(has_port || is_address))
        };
        end = ends_password.then_some(at).or(end);
        // Later ones are such as that of the node `rabbit@mq1`.
        has_port |= ends_password && is_server;
    }
    end
}

/// Finds `name=value` and `name: "value"`.
fn in_values(text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices(['=', ':'])
        .filter_map(move |(at, separator)| {
            let before = text.get(..at)?;
            let after = text.get(at + 1..)?;
            let name = before.trim_end().trim_end_matches(['"', '\'', '\\']);
            let value = after.trim_start().trim_start_matches("some(");
            let is_password = ends_with_any(name, PASSWORDS);
            let is_key = ends_with_any(name, KEYS)
                && (separator == "="
                    || !(name.ends_with("expected token") || name.ends_with(" signature")));
            let is_quoted = value.trim_start_matches('\\').starts_with(['"', '\'']);
            let is_in_query = |key| {
                before
                    .strip_suffix(key)
                    .is_some_and(|rest| rest.ends_with(['?', '&']))
            };
            let is_secret = match separator {
                _ if is_quoted && (is_password || is_key || name.ends_with("authorization")) => {
                    true
                }
                "=" => {
                    is_password
                        || (!after.starts_with(' ')
                            && (is_key || IN_QUERY.split(' ').any(is_in_query)))
                }
                // "invalid password: too short" has none, nor has the key `refresh-token:17`.
                _ => {
                    after.starts_with(' ')
                        && (is_password || is_key || name.ends_with("authorization"))
                        && is_token(value)
                }
            };
            let start = text.len() - value.len();
            is_secret.then(|| start..start + value_length(value))
        })
}

fn value_length(value: &str) -> usize {
    let is_escaped = |at: usize| {
        let before = value.get(..at).unwrap_or_default();
        (before.len() - before.trim_end_matches('\\').len()) % 2 == 1
    };
    let end = match ["\\\"", "\"", "'"]
        .into_iter()
        .find(|quote| value.starts_with(quote))
    {
        Some(quote) => {
            // Shells and SQL escape a quote by further ones, so only one before a separator ends the value.
            let quotes = value
                .match_indices(quote)
                .skip(1)
                .filter(|&(at, _)| !is_escaped(at));
            let mut ends = quotes.map(|(at, _)| at + quote.len());
            ends.find(|&end| {
                value
                    .get(end..)
                    .is_some_and(|rest| rest.starts_with([' ', ',', ';', ':', ')', '}', ']', '.']))
            })
        }
        None if value.starts_with('\\') => None,
        None => {
            // It can be part of a string of JSON.
            let is_end = |rest: &str| {
                [" ", "\",", "\"}", "\"]"]
                    .iter()
                    .any(|end| rest.starts_with(end))
            };
            let mut places = value.match_indices([' ', '"']).map(|(at, _)| at);
            places.find(|&at| !is_escaped(at) && value.get(at..).is_some_and(is_end))
        }
    };
    end.unwrap_or(value.len())
}

/// Finds the credentials after `Bearer`, and those of an `Authorization` header.
fn in_authorizations(text: &str) -> impl Iterator<Item = Range<usize>> {
    let schemes = ["bearer ", "basic ", "token ", "apikey "]
        .into_iter()
        .flat_map(|scheme| text.match_indices(scheme));
    schemes.filter_map(|(at, scheme)| {
        let before = text.get(..at)?;
        let start = at + scheme.len();
        let name = before.trim_end_matches([' ', '"', '\'', '\\', ':', '=']);
        let is_header =
            name.ends_with("authorization") && before.get(name.len()..)?.contains([':', '=']);
        let value = text
            .get(start..)?
            .split([' ', '"', '\'', '\\', ',', ')'])
            .next()?;
        (is_header || (scheme == "bearer " && is_token(value)))
            .then_some(start..start + value.len())
    })
}

/// Whether the text begins with a token, and not with a word of a sentence.
fn is_token(text: &str) -> bool {
    let word = text.split(' ').next().unwrap_or_default();
    word.len() >= 20 || (word.len() >= 6 && word.contains(|c: char| c.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECRETS: [&str; 28] = [
        "nats://zq1@a:4222,nats://zq2@b:4222",
        "Authorization: zq_live_123456",
        r#"{"authorization":"Key zq"}"#,
        "password: zq123456",
        "?subscription-key=zq",
        r"amqp:\/\/shop:zq@broker",
        "(https://sms.example/send?user=shop&password=zq1)",
        "https://maps.example/v1?key=zq1",
        "https://api.example/v1?a=b&access_token=zq1&c=d",
        "https://s3.example/a?X-Amz-Signature=zq1",
        "https://zq1@errors.example/7",
        "https://zq1:@pay.example/charges",
        "redis://zq1@cache:6379",
        "amqp://shop:zq1@broker",
        "postgres://shop:5432@db/shop?password=zq1",
        "postgres://shop:1234 zq1@db.example/shop",
        "postgres://shop:zq/1@zq@[::1]:5432/shop",
        "smtp://shop@example.org:zq1@mail.example:587",
        "host=db password='zq 1' user=shop",
        "client_secret=zq1",
        r#"{"user":"shop","password":"zq \" zq"}"#,
        r#""{\"apiKey\": \"zq1\"}""#,
        r#"Config { token: Some("zq1") }"#,
        "Authorization: Basic zqzq==",
        r#"{"authorization": "Bearer zq"}"#,
        "Bearer zq1.zq2.zq3",
        "X-Api-Key: zq12345",
        "PGPASSWORD=zq1",
    ];
    const CAUSES: [&str; 14] = [
        r#"{"url":"https://api.example","to":"ada@example.org"}"#,
        r#"{"url":"smtp://mail:25","to":"ada@example.org"}"#,
        "smtp://mail.example:587 answered 552 mailbox is full for ada@example.org",
        "redis://cache:6379/0 has no session of ada@example.org: expired",
        "http://[::1]:8080/users/ada@example.org is gone",
        "(https://api.example): no mailbox ada@example.org",
        "smtp://mail:25?to=ada@example.org refused it",
        "postgres://shop@db:5432/shop has no saga @blue/7",
        "the user 'shop'@'localhost' is locked",
        "invalid password: too short",
        "the bearer token has expired",
        "the authorization token is missing",
        r#"unexpected token: "}" at line 1"#,
        "duplicate key=order-17:charge",
    ];

    #[test]
    fn a_secret_ends_before_the_cause() {
        for text in [
            "amqp://shop:SECRET@broker:5672 NOT_FOUND - home node 'rabbit@mq1' is down",
            r#"{"url":"https://api.example/?token=SECRET","error":"quota_exceeded"}"#,
            r#"invalid signature: "timestamp too old""#,
        ] {
            assert_eq!(hide_passwords(text), text.replace("SECRET", HIDDEN));
        }
    }

    #[test]
    fn each_secret_is_hidden_and_each_cause_beside_it_stays() {
        for cause in CAUSES {
            assert_eq!(hide_passwords(cause), cause);
            for secret in SECRETS {
                for text in [
                    format!("{secret} failed, {cause}"),
                    format!("{cause} with {secret}"),
                ] {
                    let shown = hide_passwords(&text);
                    assert!(
                        !shown.contains("zq") && shown.contains(cause),
                        "{text}\n{shown}"
                    );
                    // The tools filter a stored error again.
                    assert!(hide_passwords(&shown).contains(cause), "{shown}");
                }
            }
        }
    }
}
