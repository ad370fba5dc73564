use std::collections::BTreeMap;
use std::fmt;
use std::num::NonZeroU16;

use percent_encoding::percent_decode_str;

use super::RootCertificate;
use crate::broker::options::Credentials;
use crate::broker::{BrokerOptions, ConfigError};

/// The URL format of a broker.
pub(crate) struct UrlFormat {
    /// The broker's name.
    pub(crate) broker: &'static str,
    /// Schemes with their default ports: the first without TLS, the second with it.
    pub(crate) schemes: [(&'static str, u16); 2],
    /// A description of the format, for errors.
    pub(crate) usage: &'static str,
    pub(crate) has_path: bool,
    /// Whether a user without a password is a token.
    pub(crate) has_token: bool,
    /// The names of the parameters. `None`: the adapter checks them itself.
    pub(crate) parameters: Option<&'static [&'static str]>,
}

/// The address of a broker, with credentials.
#[derive(Clone)]
pub(crate) struct BrokerUrl {
    pub(crate) hosts: Vec<Host>,
    pub(crate) is_tls: bool,
    /// The credentials of the options, otherwise those of the URL. A token has an empty user.
    pub(crate) credentials: Option<Credentials>,
    /// The decoded path without the first slash. Empty for a URL without a path.
    pub(crate) path: String,
    pub(crate) parameters: BTreeMap<String, String>,
    /// PEM certificates to trust in addition to the well-known ones. `None` without TLS.
    pub(crate) root_certificate: Option<RootCertificate>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Host {
    pub(crate) name: String,
    pub(crate) port: u16,
}

impl UrlFormat {
    /// The error for an invalid URL. `reason` must not contain text that may be part of a password.
    pub(crate) fn invalid(&self, reason: &str) -> ConfigError {
        let Self { broker, usage, .. } = self;
        ConfigError::new(format!(
            "invalid {broker} URL: {reason}; the format is {usage}"
        ))
    }
}

impl BrokerUrl {
    /// Parses `scheme://[user:password@]host[:port][,host[:port]..][/path][?name=value&..]`.
    ///
    /// # Errors
    /// [`ConfigError`] for an invalid URL, invalid options and an unreadable root certificate. It
    /// contains no part of the URL, except for the name of an unknown parameter before any password.
    pub(crate) fn parse(
        url: &str,
        format: &UrlFormat,
        options: &BrokerOptions,
    ) -> Result<Self, ConfigError> {
        let url = &join_urls(url.trim(), format);
        let (scheme, rest) = url.split_once("://").unwrap_or_default();
        let mut schemes = format.schemes.into_iter().zip([false, true]);
        let ((_, port), is_tls) = schemes
            .find(|((known, _), _)| *known == scheme)
            .ok_or_else(|| format.invalid("unknown scheme"))?;
        let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
        let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
        // An `@` can be the end of a password that contains `?`. But the settings of a client, whose names have a dot,
        // can be Kerberos principals and the like.
        let is_setting = |text: &str| {
            text.split_once('=')
                .is_some_and(|(name, _)| name.contains('.'))
        };
        let has_stray_at = (query.split('&'))
            .any(|text| text.contains('@') && !(format.parameters.is_none() && is_setting(text)));
        if path.contains(['@', '/']) || has_stray_at || url.contains('#') {
            return Err(format.invalid("special characters must be percent-encoded"));
        }
        if !path.is_empty() && !format.has_path {
            return Err(format.invalid("it must not have a path"));
        }
        let (user_info, hosts) = match authority.rsplit_once('@') {
            Some((user_info, hosts)) => (Some(user_info), hosts),
            None => (None, authority),
        };
        let hosts = hosts.split(',').map(|host| Host::parse(host.trim(), port));
        let hosts = hosts.collect::<Option<_>>();
        let decode = |text: &str| {
            let text = percent_decode_str(text).decode_utf8();
            text.map(String::from)
                .map_err(|_| format.invalid("it is not UTF-8 after percent-decoding"))
        };
        let credentials = match user_info {
            None => None,
            Some(text) => {
                let token = format.has_token.then_some(("", text));
                let credentials = text.split_once(':').or(token);
                let (user, password) =
                    credentials.ok_or_else(|| format.invalid("the user has no password"))?;
                Some(Credentials {
                    user: decode(user)?,
                    password: decode(password)?,
                })
            }
        };
        let mut parameters = BTreeMap::<String, String>::new();
        for parameter in query.split('&').filter(|text| !text.is_empty()) {
            let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
            let (name, value) = (decode(name)?, decode(value)?);
            if format
                .parameters
                .is_some_and(|known| !known.contains(&&*name))
            {
                let is_secret = |name: &String| name.contains("password");
                return Err(format.invalid(&match parameters.keys().any(is_secret)
                    || is_secret(&name)
                {
                    true => "unknown parameter; write `&` in a password as %26".to_owned(),
                    false => format!("unknown parameter `{name}`"),
                }));
            }
            // Errors quote values such as names and paths.
            if !name.contains("password")
                && format.parameters.is_some()
                && value.contains("password=")
            {
                return Err(format.invalid("parameters must be separated by `&`"));
            }
            parameters.insert(name, value);
        }
        Ok(Self {
            hosts: hosts.ok_or_else(|| format.invalid("invalid host or port"))?,
            is_tls,
            credentials: options.credentials.clone().or(credentials),
            path: decode(path)?,
            parameters,
            root_certificate: match &options.root_certificate {
                Some(path) if is_tls => Some(RootCertificate::open(path)?),
                _ => None,
            },
        })
    }
}

/// Joins a list of URLs, as clients of NATS accept it, to one URL with several hosts. It has the first credentials, and
/// TLS if one of the URLs has it.
fn join_urls(urls: &str, format: &UrlFormat) -> String {
    let [(plain, _), (tls, _)] = format.schemes;
    let mut parts = urls.split(',');
    let mut joined = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        joined.push(',');
        let url = part.trim().split_once("://");
        let Some((scheme, rest)) = url.filter(|(scheme, _)| [plain, tls].contains(scheme)) else {
            joined.push_str(part);
            continue;
        };
        let (user_info, host) = rest.split_at(rest.rfind('@').map_or(0, |at| at + 1));
        if !joined.contains('@') {
            joined = joined.replacen("://", &format!("://{user_info}"), 1);
        }
        if scheme == tls && joined.starts_with(&format!("{plain}://")) {
            joined = joined.replacen(plain, tls, 1);
        }
        joined.push_str(host);
    }
    joined
}

/// Prints only the hosts, because any other part may be secret.
impl fmt::Debug for BrokerUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hosts = self.hosts.iter().map(ToString::to_string);
        f.debug_list().entries(hosts).finish()
    }
}

impl Host {
    /// Parses `name[:port]` or `[address][:port]`.
    fn parse(text: &str, default_port: u16) -> Option<Self> {
        let (name, port) = match text.strip_prefix('[') {
            Some(rest) => rest.split_once(']')?,
            None => text.split_at(text.find(':').unwrap_or(text.len())),
        };
        let port = match port.strip_prefix(':') {
            Some(port) => port.parse::<NonZeroU16>().ok()?.get(),
            None => port.is_empty().then_some(default_port)?,
        };
        let is_valid = |c: char| c.is_alphanumeric() || "-._:".contains(c);
        let is_name = !name.is_empty() && name.chars().all(is_valid);
        is_name.then(|| Self {
            name: name.to_owned(),
            port,
        })
    }
}

impl fmt::Display for Host {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.name.contains(':') {
            true => write!(f, "[{}]:{}", self.name, self.port),
            false => write!(f, "{}:{}", self.name, self.port),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FORMAT: UrlFormat = UrlFormat {
        broker: "Test",
        schemes: [("test", 1), ("tests", 2)],
        usage: "test://[user:password@]host",
        has_path: true,
        has_token: false,
        parameters: Some(&["size", "name"]),
    };

    fn parse(url: &str) -> Result<BrokerUrl, ConfigError> {
        BrokerUrl::parse(url, &FORMAT, &BrokerOptions::new())
    }

    fn credentials(url: &BrokerUrl) -> (&str, &str) {
        let credentials = url.credentials.as_ref().unwrap();
        (&credentials.user, &credentials.password)
    }

    #[test]
    fn a_mistyped_parameter_shows_no_password() {
        let format = UrlFormat {
            parameters: Some(&["name", "the_password"]),
            ..FORMAT
        };
        for query in [
            "name=a?the_password=s3cret",
            "name=a;the_password=s3cret",
            "the_password=a&s3cret",
            "the_password:s3cret",
        ] {
            let parsed =
                BrokerUrl::parse(&format!("test://h?{query}"), &format, &BrokerOptions::new());
            let error = parsed.unwrap_err().to_string();
            assert!(!error.contains("s3cret"), "{error}");
        }
    }

    #[test]
    fn all_parts_are_decoded() {
        let url = "tests://us%40r:p%2F%3A:w@a-1.b_c,b:3,[::1],[::1]:4/v%2fw?size=4&name=a%26b/c";
        let url = parse(url).unwrap();
        assert_eq!(
            format!("{url:?}"),
            r#"["a-1.b_c:2", "b:3", "[::1]:2", "[::1]:4"]"#
        );
        assert!(url.is_tls);
        assert_eq!(credentials(&url), ("us@r", "p/::w"));
        assert_eq!(url.path, "v/w");
        assert_eq!(url.parameters["size"], "4");
        assert_eq!(url.parameters["name"], "a&b/c");
    }

    #[test]
    fn missing_parts_have_defaults() {
        for url in ["test://h", "test://h/", "test://h?"] {
            let url = parse(url).unwrap();
            assert_eq!(format!("{url:?}"), r#"["h:1"]"#);
            assert!(!url.is_tls && url.credentials.is_none());
            assert!(url.path.is_empty() && url.parameters.is_empty());
        }
        assert_eq!(credentials(&parse("test://:p@h").unwrap()), ("", "p"));
        assert_eq!(parse("test://a,test://b").unwrap().hosts.len(), 2);
    }

    #[test]
    fn the_credentials_of_the_options_have_priority() {
        let options = BrokerOptions::new().credentials("other", "word");
        let url = BrokerUrl::parse("test://user:secret@h", &FORMAT, &options).unwrap();
        assert_eq!(credentials(&url), ("other", "word"));
    }

    #[test]
    fn errors_quote_nothing_but_the_names_of_parameters() {
        for (url, reason) in [
            ("", "unknown scheme"),
            ("secret", "unknown scheme"),
            ("secret://h", "unknown scheme"),
            ("test:/secret", "unknown scheme"),
            ("test://", "invalid host"),
            ("test://u:secret@", "invalid host"),
            ("test://h:secret", "invalid host"),
            ("test://h:0", "invalid host"),
            ("test://h:", "invalid host"),
            ("test://:1", "invalid host"),
            ("test://a secret", "invalid host"),
            ("test://a,,secret", "invalid host"),
            ("test://[::1secret", "invalid host"),
            ("test://[::1]secret", "invalid host"),
            ("test://secret@h", "no password"),
            ("test://u:secret%ff@h", "not UTF-8"),
            ("test://h/secret%ff", "not UTF-8"),
            ("test://h/a/secret", "percent-encoded"),
            ("test://u:1/secret@h", "percent-encoded"),
            ("test://u:1/secret@h/", "percent-encoded"),
            ("test://u:1#secret@h", "percent-encoded"),
            ("test://u:1?secret@h", "percent-encoded"),
            ("test://u:1?size=secret@h/", "percent-encoded"),
            ("test://u:1?a=5&secret@h/", "percent-encoded"),
            (
                "test://h?size=1&colour=secret",
                "unknown parameter `colour`",
            ),
        ] {
            let error = parse(url).err().unwrap_or_else(|| panic!("{url} is valid"));
            let error = error.to_string();
            assert!(error.contains(reason), "{url}: {error}");
            assert!(!error.contains("secret"), "{error}");
            assert!(error.contains(FORMAT.usage), "{error}");
        }
    }

    #[test]
    fn any_password_is_read_if_encoded_and_never_shown() {
        use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
        let pieces = [
            "secret", "@", ":", "/", "?", "#", "&", "=", "%", ",", " ", "é", "[", "1", "test://",
        ];
        for seed in 0..5_000 {
            let mut random = fastrand::Rng::with_seed(seed);
            let length = random.usize(1..7);
            let password: String = (0..length).filter_map(|_| random.choice(pieces)).collect();
            let encoded = utf8_percent_encode(&password, NON_ALPHANUMERIC);
            let url = parse(&format!("test://u:{encoded}@h:5/p?size=1")).unwrap();
            assert_eq!(credentials(&url), ("u", &*password), "seed {seed}");
            let shown = match parse(&format!("test://u:{password}@h:5/p?size=1")) {
                Ok(url) => format!("{url:?}"),
                Err(error) => error.to_string(),
            };
            assert!(!shown.contains("secret"), "seed {seed}: {shown}");
        }
    }

    #[test]
    fn a_root_certificate_must_be_readable() {
        let options = BrokerOptions::new().root_certificate("/nowhere/ca.pem");
        let error = BrokerUrl::parse("tests://h", &FORMAT, &options).unwrap_err();
        assert!(error.to_string().contains("/nowhere/ca.pem"), "{error}");
        assert!(BrokerUrl::parse("test://h", &FORMAT, &options).is_ok());
    }

    #[test]
    fn a_list_of_urls_is_one_url() {
        for list in [
            "tests://u:p@a,tests://u:p@b",
            "tests://u:p@a, test://b
",
            "test://a,tests://u:p@b",
            "tests://u:p@a, b",
        ] {
            let url = parse(list).unwrap();
            assert_eq!(format!("{url:?}"), r#"["a:2", "b:2"]"#, "{list}");
            assert_eq!(credentials(&url), ("u", "p"), "{list}");
        }
        assert_eq!(credentials(&parse("test://u:p, w@a").unwrap()).1, "p, w");
    }

    #[test]
    fn only_the_setting_of_a_client_may_contain_an_at_sign() {
        let format = UrlFormat {
            parameters: None,
            ..FORMAT
        };
        let parse = |url| BrokerUrl::parse(url, &format, &BrokerOptions::new());
        let url = parse("test://h?sasl.principal=shop@REALM").unwrap();
        assert_eq!(url.parameters["sasl.principal"], "shop@REALM");
        assert!(parse("test://u:1?secret=2@h").is_err());
    }
}
