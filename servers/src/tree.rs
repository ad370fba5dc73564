//! Signals to a process and all its descendants.
//!
//! A process group is not enough: PostgreSQL's and Erlang's children have their own sessions. Without
//! `/proc`, only the process itself is found, and the group gets the final SIGKILL.

use std::collections::BTreeSet;
use std::fs;
use std::thread;
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process, kill_process_group};

/// How long processes may take to stop or to end.
const TIMEOUT: Duration = Duration::from_secs(10);

/// Pauses all of them, and waits until each thread has stopped. Linux gives the signal to one thread, and the others
/// still answer requests until that one gets a processor.
pub(crate) fn pause(root: Pid) {
    wait_while(&send_stop(root), has_running_thread);
}

/// Sends SIGSTOP to all of them and returns their ids.
fn send_stop(root: Pid) -> BTreeSet<i32> {
    // A paused parent starts no more children, so this ends once nothing new is found.
    let mut paused = BTreeSet::new();
    loop {
        let new: Vec<i32> = find(root).difference(&paused).copied().collect();
        if new.is_empty() {
            return paused;
        }
        for pid in new {
            send(pid, Signal::STOP);
            paused.insert(pid);
        }
    }
}

pub(crate) fn resume(root: Pid) {
    find(root)
        .into_iter()
        .for_each(|pid| send(pid, Signal::CONT));
}

/// Kills all of them. The root stays a zombie until its parent, this process, waits for it.
pub(crate) fn kill(root: Pid) {
    let all = send_stop(root);
    all.iter().for_each(|pid| send(*pid, Signal::KILL));
    let _gone = kill_process_group(root, Signal::KILL);
    // Port and shared memory are free only when the last one has ended.
    wait_while(&all, is_alive);
}

fn wait_while(all: &BTreeSet<i32>, condition: fn(i32) -> bool) {
    let started = Instant::now();
    while all.iter().copied().any(condition) && started.elapsed() < TIMEOUT {
        thread::sleep(Duration::from_millis(5));
    }
}

/// The process, its descendants and the rest of its group.
fn find(root: Pid) -> BTreeSet<i32> {
    let root = root.as_raw_nonzero().get();
    let mut found = BTreeSet::from([root]);
    let processes = Process::list("/proc");
    loop {
        let before = found.len();
        for process in &processes {
            if found.contains(&process.parent) || process.group == root {
                found.insert(process.pid);
            }
        }
        if found.len() == before {
            return found;
        }
    }
}

struct Process {
    pid: i32,
    parent: i32,
    group: i32,
    is_stopped: bool,
}

impl Process {
    /// The processes or threads in a folder of `/proc`.
    fn list(folder: &str) -> Vec<Self> {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries
            .filter_map(|entry| Self::read(entry.file_name().to_str()?.parse().ok()?))
            .collect()
    }

    /// Reads `/proc/<pid>/stat`; `None` if the process has ended.
    fn read(pid: i32) -> Option<Self> {
        Self::parse(pid, &fs::read_to_string(format!("/proc/{pid}/stat")).ok()?)
    }

    /// Parses `pid (name) state parent group ...`, where the name may contain brackets.
    fn parse(pid: i32, stat: &str) -> Option<Self> {
        let mut fields = stat.rsplit_once(')')?.1.split_whitespace();
        let state = fields.next()?;
        if matches!(state, "Z" | "X") {
            return None;
        }
        Some(Self {
            pid,
            parent: fields.next()?.parse().ok()?,
            group: fields.next()?.parse().ok()?,
            is_stopped: matches!(state, "T" | "t"),
        })
    }
}

fn is_alive(pid: i32) -> bool {
    Process::read(pid).is_some()
}

fn has_running_thread(pid: i32) -> bool {
    let threads = Process::list(&format!("/proc/{pid}/task"));
    threads.iter().any(|thread| !thread.is_stopped)
}

fn send(pid: i32, signal: Signal) {
    if let Some(pid) = Pid::from_raw(pid) {
        let _gone = kill_process(pid, signal);
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::process::CommandExt;
    use std::process::{Command, Stdio};

    use super::*;

    #[test]
    fn a_name_may_contain_brackets() {
        let process = Process::parse(7, "7 (a) b)) S 3 5 7 0").unwrap();
        assert_eq!((process.parent, process.group), (3, 5));
        assert!(Process::parse(7, "7 (sleep) Z 3 5 7 0").is_none());
    }

    #[test]
    fn pause_returns_when_the_process_has_stopped() {
        let mut sleep = Command::new("nice");
        sleep.args(["-n", "19", "sleep", "600"]).process_group(0);
        let mut child = sleep.spawn().unwrap();
        let (root, status) = (
            Pid::from_child(&child),
            format!("/proc/{}/status", child.id()),
        );
        // Several rounds, because a process is late only if it has to wait for a processor.
        let late = (0..20).filter(|_| {
            resume(root);
            pause(root);
            !fs::read_to_string(&status).unwrap().contains("State:\tT")
        });
        let late = late.count();
        kill(root);
        child.wait().unwrap();
        assert_eq!(late, 0);
    }

    #[test]
    fn descendants_are_found_and_killed() {
        let mut child = Command::new("sh")
            // Two more, one of which leads its own session.
            .args(["-c", "setsid sleep 600 & sleep 600 & wait"])
            .stdout(Stdio::null())
            .process_group(0)
            .spawn()
            .unwrap();
        let root = Pid::from_child(&child);
        let started = Instant::now();
        while find(root).len() < 3 && started.elapsed() < TIMEOUT {
            thread::sleep(Duration::from_millis(5));
        }
        let all = find(root);
        assert!(all.len() >= 3, "{all:?}");
        kill(root);
        assert!(!all.iter().any(|pid| is_alive(*pid)));
        assert!(!child.wait().unwrap().success());
    }
}
