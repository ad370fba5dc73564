//! RabbitMQ with its own `epmd`. It has no plugins, except the one that logs in with a client certificate.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;
use std::sync::{LazyLock, Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{env, fs, io, thread};

use anyhow::{Result, bail, ensure};

use super::{Instance, Recipe};
use crate::process::Process;
use crate::setup::Node;
use crate::{command, ports};

/// The secret with which the nodes of a cluster authenticate each other.
static COOKIE: LazyLock<String> = LazyLock::new(|| format!("{:032x}", fastrand::u128(..)));
/// The clients' port of each node that was launched, by its port for peers.
static LAUNCHED: Mutex<BTreeMap<u16, u16>> = Mutex::new(BTreeMap::new());
/// RabbitMQ saves its list of quorum queues up to a second after a change. Tests kill it sooner, which would destroy new
/// queues. This saves the list every 20 ms.
const SAVE_QUEUES: &str = r#"-eval "spawn(fun Save() -> [catch dets:sync(T) || T <- dets:all()], timer:sleep(20), Save() end)""#;
/// How long a node waits for the one before it.
const JOIN_TIMEOUT: Duration = Duration::from_secs(600);

pub(super) struct RabbitMq;

impl Recipe for RabbitMq {
    /// Prefers the original script: the one in Debian's `PATH` changes the user and the folder.
    fn find(&self) -> Result<PathBuf> {
        command::required("epmd")?;
        let chosen = programs().map(|folder| folder.join("rabbitmq-server"));
        if let Some(script) = chosen.filter(|script| script.is_file()) {
            return Ok(script);
        }
        let releases = fs::read_dir("/usr/lib/rabbitmq/lib")
            .into_iter()
            .flatten()
            .flatten();
        let mut releases: Vec<PathBuf> = releases
            .map(|release| release.path().join("sbin/rabbitmq-server"))
            .filter(|script| script.is_file())
            .collect();
        releases.sort();
        releases
            .pop()
            .map_or_else(|| command::required("rabbitmq-server"), Ok)
    }

    fn launch(&self, instance: &Instance, processes: &mut Vec<Process>) -> Result<()> {
        let node = instance.setup.node.as_ref();
        // New ports for each start: another process may have taken the old ones.
        let epmd = ports::free()?;
        let distribution = match node.and_then(|node| node.peers.get(node.id - 1)) {
            Some(port) => *port,
            None => ports::free()?,
        };
        // Erlang would start a daemon that outlives the server.
        let mut command = instance.command(&command::required("epmd")?, "KILL");
        remove_settings(&mut command);
        command.args(["-address", "127.0.0.1", "-port", &epmd.to_string()]);
        processes.push(instance.spawn(command, "epmd")?);
        wait_for("epmd", Duration::from_secs(10), || ports::is_open(epmd))?;
        if let Some(node) = node {
            register_peers(node, epmd)?;
            wait_for_turn(instance, node, distribution)?;
            let cookie = instance.write(".erlang.cookie", &COOKIE)?;
            fs::set_permissions(cookie, fs::Permissions::from_mode(0o600))?;
        }

        let settings = instance.write("rabbitmq.conf", &settings(instance))?;
        let users = instance.write("advanced.config", &users(instance))?;
        let arguments = instance.write("arguments", SAVE_QUEUES)?;
        let plugins = match instance.setup.client_certificate {
            true => "[rabbitmq_auth_mechanism_ssl].\n",
            false => "[].\n",
        };
        let plugins = instance.write("enabled_plugins", plugins)?;
        let mut command = instance.command(&instance.program, "KILL");
        remove_settings(&mut command);
        if let Some(folder) = programs().filter(|folder| instance.program.starts_with(folder)) {
            // The script must find the Erlang of its installation.
            let path = env::var_os("PATH").unwrap_or_default();
            let folders = [folder].into_iter().chain(env::split_paths(&path));
            command.env("PATH", env::join_paths(folders)?);
        }
        command
            .env("HOME", &instance.folder)
            .env("ERL_EPMD_PORT", epmd.to_string())
            .env("ERL_EPMD_ADDRESS", "127.0.0.1")
            .env(
                "ERL_FLAGS",
                "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
            )
            .env(
                "RABBITMQ_NODENAME",
                name(node.map_or(1, |node| node.id)) + "@localhost",
            )
            .env("RABBITMQ_DIST_PORT", distribution.to_string())
            .env("RABBITMQ_ENABLED_PLUGINS_FILE", plugins)
            .env("RABBITMQ_CONFIG_FILE", settings)
            .env("RABBITMQ_ADVANCED_CONFIG_FILE", users)
            // Standard output.
            .env("RABBITMQ_LOGS", "-")
            // The script then becomes the server instead of waiting for it.
            .env("RABBITMQ_ALLOW_INPUT", "1")
            // One scheduler is enough and leaves the processors to the tests.
            .env("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "+S 1:1 -noinput")
            // These come first. Later arguments run after the boot, and clients can connect a second before its end.
            .env("ERL_AFLAGS", format!("-args_file {}", arguments.display()));
        for (variable, file) in [
            ("RABBITMQ_MNESIA_BASE", "mnesia"),
            ("RABBITMQ_LOG_BASE", "log"),
            ("RABBITMQ_PID_FILE", "pid"),
            ("RABBITMQ_GENERATED_CONFIG_DIR", "generated"),
            // A missing file, so that the system's file is not read.
            ("RABBITMQ_CONF_ENV_FILE", "none.conf"),
        ] {
            command.env(variable, instance.folder.join(file));
        }
        processes.push(instance.spawn(command, "rabbitmq")?);
        Ok(())
    }

    /// The server answers a handshake with the method `Connection.Start` on channel 0.
    fn is_ready(&self, instance: &Instance) -> bool {
        if instance.certificates.is_some() {
            return ports::speaks_tls(instance.port);
        }
        let answer = ports::request(instance.port, b"AMQP\0\0\x09\x01", |answer| {
            answer.len() >= 11
        });
        answer.starts_with(b"\x01\0\0") && answer.get(7..11) == Some(b"\0\x0a\0\x0a")
    }

    fn url(&self, instance: &Instance) -> String {
        instance.address("amqp", "amqps", "guest:guest@") + "/%2f"
    }
}

fn programs() -> Option<PathBuf> {
    env::var_os(crate::PROGRAMS).map(PathBuf::from)
}

/// The Erlang name of a node, without its host.
fn name(id: usize) -> String {
    format!("outbox{id}")
}

/// Registers the other nodes at a node's `epmd`. Each node has its own, so that it can be killed alone.
fn register_peers(node: &Node, epmd: u16) -> Result<()> {
    for (id, port) in (1..).zip(&node.peers).filter(|(id, _)| *id != node.id) {
        let name = name(id);
        // ALIVE2_REQ: the port, a normal node, TCP, the versions 6 to 5, the name, and no extra data.
        let request = [
            b"x".as_slice(),
            &port.to_be_bytes(),
            b"M\0\0\x06\0\x05",
            &u16::try_from(name.len())?.to_be_bytes(),
            name.as_bytes(),
            b"\0\0",
        ]
        .concat();
        let mut stream = TcpStream::connect(("127.0.0.1", epmd))?;
        stream.write_all(&u16::try_from(request.len())?.to_be_bytes())?;
        stream.write_all(&request)?;
        let mut answer = [0; 2];
        stream.read_exact(&mut answer)?;
        ensure!(matches!(answer, [_, 0]), "epmd refuses the node {name}");
        // The registration ends with its connection. The thread ends with `epmd`.
        thread::spawn(move || io::copy(&mut stream, &mut io::sink()));
    }
    Ok(())
}

/// Before its first start, a node waits until the one before it is ready. Otherwise, each could form its own cluster.
fn wait_for_turn(instance: &Instance, node: &Node, distribution: u16) -> Result<()> {
    let launched = || LAUNCHED.lock().unwrap_or_else(PoisonError::into_inner);
    let is_first_start = launched().insert(distribution, instance.port).is_none();
    let before = node.id.checked_sub(2).and_then(|at| node.peers.get(at));
    let Some(before) = before.filter(|_| is_first_start) else {
        return Ok(());
    };
    wait_for("the previous node", JOIN_TIMEOUT, || {
        let port = launched().get(before).copied();
        port.is_some_and(ports::is_open)
    })
}

fn settings(instance: &Instance) -> String {
    let mut settings = listeners(instance) + &instance.setup.settings;
    if let Some(node) = instance.setup.node.as_ref().filter(|node| node.id > 1) {
        settings += "cluster_formation.peer_discovery_backend = classic_config\n";
        for id in 1..=node.id {
            let name = name(id);
            settings +=
                &format!("cluster_formation.classic_config.nodes.{id} = {name}@localhost\n");
        }
    }
    settings
}

fn listeners(instance: &Instance) -> String {
    let (port, verifies) = (instance.port, instance.setup.client_certificate);
    let Some(files) = &instance.certificates else {
        return format!("listeners.tcp.1 = 127.0.0.1:{port}\n");
    };
    let mut settings = format!("listeners.tcp = none\nlisteners.ssl.1 = 127.0.0.1:{port}\n");
    if verifies {
        settings += "auth_mechanisms.1 = PLAIN\nauth_mechanisms.2 = EXTERNAL\n";
        settings += "ssl_cert_login_from = common_name\n";
    }
    let verify = if verifies {
        "verify_peer"
    } else {
        "verify_none"
    };
    for (name, value) in [
        ("cacertfile", files.ca.to_string_lossy()),
        ("certfile", files.certificate.to_string_lossy()),
        ("keyfile", files.key.to_string_lossy()),
        ("verify", verify.into()),
        ("fail_if_no_peer_cert", verifies.to_string().into()),
    ] {
        settings += &format!("ssl_options.{name} = {value}\n");
    }
    settings
}

/// The default user in Erlang's syntax.
fn users(instance: &Instance) -> String {
    let Some((user, password)) = &instance.setup.credentials else {
        return "[].\n".to_owned();
    };
    // As bytes: RabbitMQ would encode text twice before it compares passwords.
    let [user, password] = [user, password].map(|word| {
        let bytes: Vec<String> = word.bytes().map(|byte| byte.to_string()).collect();
        format!("<<{}>>", bytes.join(","))
    });
    format!("[{{rabbit, [{{default_user, {user}}}, {{default_pass, {password}}}]}}].\n")
}

/// Removes inherited settings of another RabbitMQ or Erlang.
fn remove_settings(command: &mut Command) {
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("RABBITMQ_") || text.starts_with("ERL_") {
            command.env_remove(&name);
        }
    }
}

fn wait_for(what: &str, limit: Duration, listens: impl Fn() -> bool) -> Result<()> {
    let started = Instant::now();
    while !listens() {
        if started.elapsed() > limit {
            bail!("{what} does not listen after {limit:?}");
        }
        thread::sleep(Duration::from_millis(10));
    }
    Ok(())
}
