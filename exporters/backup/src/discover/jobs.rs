//! Jobs that make backups: timers of systemd, and lines and scripts of cron.

use gjallarhorn_host::ini::Ini;
use gjallarhorn_host::root::{Entry, Root, absent_is};
use gjallarhorn_host::systemd::{self, Systemd};
use gjallarhorn_service::{Failure, FailureKind, lock};
use gjallarhorn_text::shell::argument;
use jiff::tz::TimeZone;

use super::cron_line::CronLine;
use super::parse::calendar;
use super::parse::crontab::{self, Line};
use super::parse::shell::Variables;
use super::script::{Scripts, Work, text_of};
use super::{Shared, unread};
use crate::model::Schedule;
use crate::model::schedule::time_zone;
use crate::tools::Paths;

/// Larger crontabs are not read.
const CRONTAB_LIMIT: usize = 256 * 1024;
/// So many files are read to see what jobs do.
const MOST_FILES: usize = 2000;
/// Folders whose scripts cron runs, and how often.
const PERIODIC: [(&str, &str); 4] = [
    ("etc/cron.hourly", "1h"),
    ("etc/cron.daily", "24h"),
    ("etc/cron.weekly", "7d"),
    ("etc/cron.monthly", "31d"),
];
/// Where the crontabs of users are: in Debian, and in other distributions.
const OF_USERS: [&str; 2] = ["var/spool/cron/crontabs", "var/spool/cron"];

/// Where this program is if no package has installed it.
const BY_HAND: &str = "/usr/local/bin/gjallarhorn-exporter";

/// A job that makes backups.
pub(crate) struct Job {
    /// The file that starts it.
    pub(crate) file: String,
    /// The name of that file or of its program.
    pub(crate) name: String,
    pub(crate) times: Times,
    pub(crate) work: Work,
    /// How to change it so that its runs are recorded, a line each. `{name}` stands for its target.
    pub(crate) advice: Vec<String>,
}

/// When a job runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Times {
    /// A cron expression, and its time zone if that is not the one of this machine.
    Cron(String, Option<String>),
    /// So much time from one run to the next.
    Every(&'static str),
    /// The file does not say it, or not in words that are understood here.
    Unknown,
}

impl Times {
    /// Those of a cron expression, unless the exporter would refuse it: cron also has `@reboot`.
    fn cron(expression: &str, zone: Option<&str>) -> Times {
        let schedule = zone
            .map_or(Ok(TimeZone::UTC), time_zone)
            .and_then(|zone| Schedule::parse(expression, &zone));
        match schedule {
            Ok(_) => Times::Cron(expression.to_owned(), zone.map(str::to_owned)),
            Err(_) => Times::Unknown,
        }
    }
}

/// Looks through all timers and crontabs.
pub(super) fn search(paths: &Paths, findings: &Shared) {
    let root = Root::new(&paths.root);
    // The `PATH` of cron has only /usr/bin and /bin.
    let has = |path: &str| root.entry(path).is_ok_and(|entry| entry != Entry::Absent);
    let is_local = has(&BY_HAND[1..]) && !has("usr/bin/gjallarhorn-exporter");
    let exporter = if is_local {
        BY_HAND
    } else {
        "gjallarhorn-exporter"
    };
    let mut search = Search {
        root: &root,
        exporter,
        scripts: Scripts::new(&root, MOST_FILES),
        findings,
    };
    lock(findings).mounts = root.mounts().unwrap_or_default();
    search.timers();
    search.crontabs();
    search.periodic();
    search
        .scripts
        .unread
        .iter()
        .for_each(|failure| unread(findings, failure));
}

struct Search<'r> {
    root: &'r Root,
    /// The command that starts this program.
    exporter: &'static str,
    scripts: Scripts<'r>,
    findings: &'r Shared,
}

impl Search<'_> {
    fn timers(&mut self) {
        let units = match Systemd::read(self.root) {
            // Another init has no timers.
            Err(failure) if failure.kind == FailureKind::Unsupported => return,
            units => units.and_then(|units| units.starts(|unit| unit.ends_with(".timer"))),
        };
        for (name, _) in self.or_unread(units) {
            let outcome = self.timer(&name);
            self.or_unread(outcome);
        }
    }

    fn timer(&mut self, name: &str) -> Result<(), Failure> {
        let Some(timer) = systemd::settings(self.root, name)? else {
            return Ok(());
        };
        let short = name.trim_end_matches(".timer");
        let service = timer
            .get("Timer", "Unit")
            .map_or_else(|| format!("{short}.service"), str::to_owned);
        let Some(unit) = systemd::settings(self.root, &service)? else {
            return Ok(());
        };
        let times = match timer.all("Timer", "OnCalendar")[..] {
            [event] => calendar::cron(event).map(|(cron, zone)| Times::cron(&cron, zone)),
            _ => None,
        };
        let instance = service
            .split_once('@')
            .map_or("", |(_, rest)| rest.trim_end_matches(".service"));
        let work = self.service(&unit, instance);
        let mut words = self.run();
        // Only root can record a run. `!` keeps all limits of the unit except its user.
        if let Some(user) = unit.get("Service", "User").filter(|user| *user != "root") {
            words = format!("!{words}/sbin/runuser -u {user} -- ");
        }
        // systemd reads a single `$` as one of its own variables.
        words.push_str(&work.guard.words().replace('$', "$$"));
        let advice = before(
            &format!(
                "the command in `ExecStart=` (`sudo systemctl edit --full {}`)",
                argument(service)
            ),
            &words,
        );
        self.add(name, short, times.unwrap_or(Times::Unknown), work, advice);
        Ok(())
    }

    /// What a service does.
    fn service(&mut self, unit: &Ini, instance: &str) -> Work {
        let (mut variables, mut work) = (Variables::default(), Work::default());
        let values = |key: &str| {
            let values = unit.all("Service", key).into_iter();
            values
                .map(|value| value.replace("%i", instance).replace("%I", instance))
                .collect::<Vec<_>>()
        };
        variables.set("HOME", &home(unit.get("Service", "User").unwrap_or("root")));
        variables.set(
            "PWD",
            unit.get("Service", "WorkingDirectory").unwrap_or("/"),
        );
        for line in values("Environment") {
            self.scripts
                .run(&format!("export {line}"), &mut variables, &mut work);
        }
        for file in values("EnvironmentFile") {
            self.scripts
                .settings(file.trim_start_matches('-'), &mut variables, &mut work);
        }
        for line in ["ExecStartPre", "ExecStart", "ExecStartPost"]
            .into_iter()
            .flat_map(values)
        {
            // systemd.service(5), "Special executable prefixes".
            let line = line.trim_start_matches(['@', '-', ':', '+', '!', '|']);
            self.scripts.run(line, &mut variables, &mut work);
        }
        work
    }

    fn crontabs(&mut self) {
        self.crontab("etc/crontab", None);
        for name in self.list("etc/cron.d").iter().filter(|name| is_run(name)) {
            self.crontab(&format!("etc/cron.d/{name}"), None);
        }
        for folder in OF_USERS {
            for user in self.list(folder).iter().filter(|name| *name != "crontabs") {
                self.crontab(&format!("{folder}/{user}"), Some(user));
            }
        }
    }

    /// Reads a crontab: that of a user, or one of the system.
    fn crontab(&mut self, path: &str, user: Option<&str>) {
        let text = self.or_unread(absent_is(
            String::new(),
            text_of(self.root, path, CRONTAB_LIMIT),
        ));
        let mut variables = Variables::default();
        let lines = text
            .lines()
            .filter_map(|text| Some((text, crontab::lines(text, user.is_none()).next()?)));
        for (text, line) in lines {
            match line {
                Line::Variable(name, value) => variables.set(name, value),
                Line::Command { schedule, command } => {
                    let (is_of_system, user) = (
                        user.is_none(),
                        user.or_else(|| crontab::user(text)).unwrap_or("root"),
                    );
                    let (mut own, mut work) = (variables.clone(), Work::default());
                    own.set("HOME", variables.get("HOME").unwrap_or(&home(user)));
                    self.scripts.run(command, &mut own, &mut work);
                    let advice = CronLine {
                        schedule: &schedule,
                        user,
                        is_of_system,
                        command,
                    }
                    .advice(self.exporter, &work.guard);
                    let name = path.strip_prefix("etc/cron.d/").unwrap_or_default();
                    self.add(
                        &format!("/{path}"),
                        name,
                        Times::cron(&schedule, variables.get("CRON_TZ")),
                        work,
                        advice,
                    );
                }
            }
        }
    }

    /// The words that record a command, with a space at their end.
    fn run(&self) -> String {
        format!("{} run --target {{name}} -- ", self.exporter)
    }

    fn periodic(&mut self) {
        for (folder, every) in PERIODIC {
            for name in self.list(folder).iter().filter(|name| is_run(name)) {
                let (file, mut work) = (format!("/{folder}/{name}"), Work::default());
                self.scripts.run(
                    &format!("HOME=/root PWD=/ {file}"),
                    &mut Variables::default(),
                    &mut work,
                );
                // The command in the script is recorded, not the script.
                work.is_in_script = false;
                let advice = before("the command", &(self.run() + &work.guard.words()));
                self.add(&file, name, Times::Every(every), work, advice);
            }
        }
    }

    fn list(&self, folder: &str) -> Vec<String> {
        self.or_unread(self.root.list(folder))
    }

    /// The value; nothing if it could not be read, which is noted.
    fn or_unread<T: Default>(&self, outcome: Result<T, Failure>) -> T {
        outcome.unwrap_or_else(|failure| {
            unread(self.findings, &failure);
            T::default()
        })
    }

    /// Adds a job if it makes backups.
    fn add(&self, file: &str, name: &str, times: Times, work: Work, advice: Vec<String>) {
        if !work.programs.is_empty()
            || !work.repositories.is_empty()
            || !work.recorded_as.is_empty()
            || !work.pinged.is_empty()
        {
            let program = work.programs.first().copied().unwrap_or("backup");
            let name = if name.is_empty() { program } else { name }.to_owned();
            lock(self.findings).jobs.push(Job {
                file: file.to_owned(),
                name,
                times,
                work,
                advice,
            });
        }
    }
}

/// The advice for a job that is no line of cron.
fn before(what: &str, words: &str) -> Vec<String> {
    vec![
        format!("So that the exporter sees how it ends, write before {what}:"),
        format!("  {}", words.trim_end()),
    ]
}

/// The usual home folder of a user.
fn home(user: &str) -> String {
    if user == "root" {
        "/root".to_owned()
    } else {
        ["/home", user].join("/")
    }
}

/// Whether cron runs a file with this name: run-parts(8).
fn is_run(name: &str) -> bool {
    name.chars()
        .all(|letter| letter.is_ascii_alphanumeric() || letter == '-' || letter == '_')
}
