//! Pure: a line of cron, changed so that `gjallarhorn-exporter run` records it.
//!
//! The command is shown up to the first word that may be a password.

use gjallarhorn_text::shell::quoted;

use super::guard::Guard;
use super::parse::backup_program::{is_known, is_launcher, name};
use super::parse::shell;
use super::parse::wrapper::has;
use super::place::is_place;

/// Words of commands that are no secret.
const PLAIN: &str = "| || && ; . [ ] backup bzip2 cd cf compose copy create czf cjf cJf cvf cvzf czvf dbctl exec gzip pigz run save \
                     send snapshot source sync test xz zcf zcvf zstd";
/// A name that follows one of these is that of a user, a container or a database.
const BEFORE_NAMES: &str =
    "- -u -U -n -c --user --tag --host exec su pg_dump mysqldump mariadb-dump rsnapshot";
/// Options with one of these in their name may be followed by a secret.
const SECRET: [&str; 6] = ["auth", "cred", "key", "pass", "secret", "token"];
/// Ends of a line that keep cron from mailing the job's errors.
const SILENCERS: [&str; 4] = [
    " >/dev/null 2>&1",
    " > /dev/null 2>&1",
    " 2>/dev/null",
    " 2> /dev/null",
];
/// Stands for what is not shown.
const REST: &str = "…";

/// A line of a crontab.
pub(super) struct CronLine<'l> {
    pub(super) schedule: &'l str,
    pub(super) user: &'l str,
    /// Whether the user stands in the line.
    pub(super) is_of_system: bool,
    pub(super) command: &'l str,
}

impl CronLine<'_> {
    /// What to do, a line each. `{name}` stands for the target; `exporter` is the command that
    /// starts this program.
    pub(super) fn advice(&self, exporter: &str, guard: &Guard) -> Vec<String> {
        // Inside the quotes of a shell, this would hide the job's errors from `run`.
        let silenced = SILENCERS
            .iter()
            .find_map(|end| self.command.trim_end().strip_suffix(end));
        let (own, silencer) = self
            .command
            .split_at(silenced.unwrap_or(self.command).len());
        let (outline, is_root) = (shell::outline(own), self.user == "root");
        let shown = shown(own);
        let silencer = if shown.ends_with(REST) || own.contains('#') {
            ""
        } else {
            silencer.trim_end()
        };
        // What the shell of cron does, it would do as root.
        let needs_shell = outline.is_compound
            || (!is_root && (outline.has_redirection || own.contains(['$', '~', '*', '`'])));
        let command = match needs_shell {
            true => format!("bash -o pipefail -c {}", quoted(&shown)),
            false => shown.clone(),
        };
        let as_user = if is_root {
            String::new()
        } else {
            format!("/sbin/runuser -u {} -- ", self.user)
        };
        let user = if self.is_of_system || !is_root {
            " root"
        } else {
            ""
        };
        let first = match (is_root, self.is_of_system) {
            (true, _) => "So that the exporter sees how it ends, change the line to:",
            (false, true) => "Only root can record how it ends. Change the line to:",
            (false, false) => {
                "Only root can record how it ends. Move the line, with its variables, to a file in /etc/cron.d:"
            }
        };
        let line = format!(
            "  {}{user} {exporter} run --target {{name}} -- {as_user}{}{command}{silencer}",
            self.schedule,
            guard.words()
        );
        let rest = shown
            .ends_with(REST)
            .then(|| format!("{REST} is the rest of your command, which may have a password."));
        [first.to_owned(), line].into_iter().chain(rest).collect()
    }
}

fn shown(command: &str) -> String {
    let (mut end, mut before) = (0, "");
    for word in command.split_inclusive(char::is_whitespace) {
        let bare = word.trim().trim_matches(['"', '\'', ';']);
        if word.starts_with('#') && !command[..end].contains(['"', '\'']) {
            break;
        } else if !bare.is_empty() && !is_harmless(bare, before) {
            return format!("{}{REST}", &command[..end]);
        }
        (end, before) = (
            end + word.len(),
            if bare.is_empty() { before } else { name(bare) },
        );
    }
    command[..end].trim_end().to_owned()
}

fn is_harmless(word: &str, before: &str) -> bool {
    let is_secret = |name: &str| {
        SECRET.iter().any(|part| name.to_lowercase().contains(part))
            && !name.to_lowercase().ends_with("file")
    };
    let is_name = |word: &str| {
        word.bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
    };
    if let Some((_, target)) = word.rsplit_once(['<', '>']) {
        return word.len() - target.len() <= 3
            && (["", "&1", "&2"].contains(&target) || is_place(target));
    }
    match (word.split_once('='), word.strip_prefix('-')) {
        (Some((name, value)), _) => {
            is_name(name) && !is_secret(name) && is_place(value.trim_matches(['"', '\'']))
        }
        (None, Some(long)) if long.starts_with('-') => {
            is_name(long) && (!is_secret(long) || long.ends_with("no-password"))
        }
        // `-pPASSWORD`, `-aPASSWORD` of the clients of databases.
        (None, Some(short)) => {
            is_name(short) && (short.len() <= 1 || (short.len() <= 5 && !short.contains('p')))
        }
        (None, None) => {
            let is_number =
                word.len() <= 3 && word.starts_with(|letter: char| letter.is_ascii_digit());
            let is_program = is_known(word) || (is_launcher(word) && name(word) != "sshpass");
            let is_named = is_name(word)
                && (has(BEFORE_NAMES, before)
                    || is_program
                    || (is_number && !has("-p -a", before)));
            is_named || has(PLAIN, word) || is_place(word) || word.starts_with(r"+\%")
        }
    }
}
