//! Programs that only start another one and end with its exit code. The options are those of their
//! manuals.

use std::path::Path;

use super::shell::is_assignment;

/// Whether the exit code 1 may be that of a wrapper which could not start its command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum OwnFailure {
    /// It has other codes for that.
    #[default]
    Never,
    /// Only if it has ended at once.
    AtOnce,
    /// It may have waited for a lock or a server.
    AnyTime,
}

struct Wrapper {
    /// Lists have spaces between their words.
    names: &'static str,
    /// One of these words stands in front of its options.
    verbs: &'static str,
    /// Options that have a value.
    valued: &'static str,
    /// Words in front of the command that are no options.
    operands: usize,
    /// Options whose value is a text for the shell.
    shell: &'static str,
    is_elsewhere: bool,
    failure: OwnFailure,
}

const PLAIN: Wrapper = Wrapper {
    names: "",
    verbs: "",
    valued: "",
    operands: 0,
    shell: "",
    is_elsewhere: false,
    failure: OwnFailure::Never,
};
const CHECKS: Wrapper = Wrapper {
    failure: OwnFailure::AtOnce,
    ..PLAIN
};
const ENTERS: Wrapper = Wrapper {
    verbs: "exec",
    operands: 1,
    is_elsewhere: true,
    failure: OwnFailure::AnyTime,
    ..PLAIN
};
const ENGINES: &str = "docker docker-compose nerdctl podman podman-compose";
/// Most long options of a container engine have a value. These have none.
const SWITCHES: &str = "--detach --init --interactive --no-TTY --no-deps --no-tty --privileged --quiet --read-only --rm --tty";

const WRAPPERS: &[Wrapper] = &[
    Wrapper {
        names: "eatmydata nocache nohup setsid",
        ..PLAIN
    },
    Wrapper {
        names: "nice",
        valued: "-n --adjustment",
        ..PLAIN
    },
    Wrapper {
        names: "ionice",
        valued: "-c -n --class --classdata",
        ..PLAIN
    },
    Wrapper {
        names: "chrt taskset",
        operands: 1,
        ..PLAIN
    },
    Wrapper {
        names: "timeout",
        valued: "-k -s --kill-after --signal",
        operands: 1,
        ..PLAIN
    },
    Wrapper {
        names: "env",
        valued: "-u -C --unset --chdir",
        shell: "-S --split-string",
        ..PLAIN
    },
    Wrapper {
        names: "stdbuf",
        valued: "-i -o -e",
        ..PLAIN
    },
    Wrapper {
        names: "time",
        valued: "-f -o --format --output",
        ..PLAIN
    },
    Wrapper {
        names: "trickle",
        valued: "-d -u -w -t -l",
        ..PLAIN
    },
    Wrapper {
        names: "gjallarhorn-exporter",
        verbs: "run",
        valued: "--target --event --exit-code-of --config --state-dir --root",
        ..PLAIN
    },
    Wrapper {
        names: "ash bash dash ksh sh zsh",
        valued: "-o -O +o",
        shell: "-c",
        ..PLAIN
    },
    Wrapper {
        names: "chronic cronic run-one",
        ..CHECKS
    },
    Wrapper {
        names: "flock",
        valued: "-w -E --wait --timeout --conflict-exit-code",
        operands: 1,
        shell: "-c --command",
        ..CHECKS
    },
    Wrapper {
        names: "doas sudo",
        valued: "-u -g -C -D -p -R -T -U --user --group --chdir",
        ..CHECKS
    },
    Wrapper {
        names: "runuser su",
        valued: "-u -g -G -s -w --user --group --shell",
        operands: 1,
        shell: "-c --command --session-command",
        ..CHECKS
    },
    Wrapper {
        names: "setpriv",
        valued: "--reuid --regid --groups --inh-caps --ambient-caps --bounding-set",
        ..CHECKS
    },
    Wrapper {
        names: "sshpass",
        valued: "-p -f -d -P",
        ..CHECKS
    },
    Wrapper {
        names: "systemd-cat",
        valued: "-t -p --identifier --priority",
        ..CHECKS
    },
    Wrapper {
        names: "systemd-inhibit",
        valued: "--what --who --why --mode",
        ..CHECKS
    },
    Wrapper {
        names: "systemd-run",
        valued: "-u -p -E --unit --property --setenv --uid --gid --nice --slice",
        ..CHECKS
    },
    Wrapper {
        names: "runitor",
        valued: "-api-retries -api-timeout -api-url -every -on-exec-fail -on-nonzero-exit -on-success -ping-body-limit \
                 -ping-key -req-header -slug -uuid",
        ..CHECKS
    },
    Wrapper {
        names: "ssh",
        valued: "-b -c -E -F -i -J -l -L -m -o -p -R -S",
        operands: 1,
        is_elsewhere: true,
        ..PLAIN
    },
    Wrapper {
        names: ENGINES,
        verbs: "exec run",
        valued: "-e -h -l -m -p -u -v -w",
        ..ENTERS
    },
    Wrapper {
        names: "k0s k3s kubectl microk8s microk8s.kubectl oc",
        valued: "-c -n --container --context --kubeconfig --namespace",
        ..ENTERS
    },
    Wrapper {
        names: "incus lxc pct",
        valued: "--cwd --env --group --project --user",
        ..ENTERS
    },
];

/// What a wrapper starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wrapped<'w> {
    /// The command.
    pub(crate) command: Command<'w>,
    /// Its own arguments in front of that, such as the assignments of `env`.
    pub(crate) arguments: &'w [String],
    /// The name of the image, if it starts a new container.
    pub(crate) image: Option<&'w str>,
    /// Whether the command runs in a container or on another host, where paths mean other files.
    pub(crate) is_elsewhere: bool,
    /// Whether the wrapper may end with 1 itself.
    pub(crate) failure: OwnFailure,
}

/// The command of a wrapper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Command<'w> {
    /// A program and its arguments.
    Words(&'w [String]),
    /// A text for the shell.
    Text(String),
}

/// Whether a list of words that are separated by spaces has this one.
pub(crate) fn has(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|known| known == word)
}

/// Whether a program is a wrapper, at least with some arguments.
#[must_use]
pub(crate) fn is_wrapper(program: &str) -> bool {
    WRAPPERS
        .iter()
        .any(|wrapper| has(wrapper.names, name(program)))
}

/// What a command starts; `None` if its program is no wrapper.
#[must_use]
pub(crate) fn wrapped(words: &[String]) -> Option<Wrapped<'_>> {
    let program = name(words.first()?);
    let wrapper = WRAPPERS
        .iter()
        .find(|wrapper| has(wrapper.names, program))?;
    let verb = if wrapper.verbs.is_empty() {
        0
    } else {
        words.iter().position(|word| has(wrapper.verbs, word))?
    };
    let (mut place, mut operands, mut operand) = (verb + 1, wrapper.operands, None);
    let (mut failure, mut text, mut has_options) = (wrapper.failure, None, true);
    while let Some(word) = words.get(place).filter(|_| text.is_none()) {
        if has_options && (word.starts_with('-') || has(wrapper.valued, word)) {
            let (option, attached) = wrapper.option(word);
            let has_value = wrapper.has_value(&option);
            place += usize::from(has_value && attached.is_none());
            match (program, option.as_str()) {
                (_, "--") => has_options = false,
                ("runuser", "-u" | "--user") => operands = 0,
                ("flock", "-w" | "--wait" | "--timeout") => failure = OwnFailure::AnyTime,
                _ if has(wrapper.shell, &option) => {
                    text = attached.or(words.get(place).map(String::as_str))
                }
                _ => {}
            }
        } else if operands > 0 {
            (operands, operand) = (operands - 1, Some(word.as_str()));
            // What follows the image is for its program.
            has_options &= wrapper.names != ENGINES;
        } else if !is_assignment(word) && (program, word.as_str()) != ("env", "$") {
            // The `$` of `env $(cat FILE)` stands for assignments.
            break;
        }
        place += 1;
    }
    let (arguments, rest) = words.split_at(place.min(words.len()));
    let command = match text {
        // The first word after the text is the shell's `$0`.
        Some(text) if is_guard(text) => {
            failure = OwnFailure::AtOnce.max(failure);
            Command::Words(rest.get(1..).unwrap_or_default())
        }
        Some(text) => Command::Text(text.to_owned()),
        None if program == "ssh" => Command::Text(rest.join(" ")),
        None => Command::Words(rest),
    };
    if program == "flock"
        && arguments
            .iter()
            .any(|word| word.starts_with("-E") || word.starts_with("--conflict"))
    {
        failure = OwnFailure::AtOnce;
    }
    let image = operand
        .filter(|_| words[verb] == "run")
        .and_then(|image| name(image).split([':', '@']).next());
    Some(Wrapped {
        command,
        arguments,
        image,
        is_elsewhere: wrapper.is_elsewhere,
        failure,
    })
}

/// Whether a text for the shell only looks for a marker, and then starts its arguments. `setup`
/// prints such a text, with `$$` for a unit of systemd.
fn is_guard(text: &str) -> bool {
    let ends = ["&& exec \"$@\"", "&& exec \"$$@\""];
    text.starts_with("ls ") && ends.iter().any(|end| text.ends_with(end))
}

impl Wrapper {
    fn has_value(&self, option: &str) -> bool {
        let is_of_engine = self.names == ENGINES
            && option.len() > 2
            && option.starts_with("--")
            && !has(SWITCHES, option);
        is_of_engine || has(self.valued, option) || has(self.shell, option)
    }

    /// The option in a word, and its value if that is in the word too. Of `-iu` it is the one with
    /// a value.
    fn option<'w>(&self, word: &'w str) -> (String, Option<&'w str>) {
        let (whole, value) = word
            .split_once('=')
            .map_or((word, None), |(whole, value)| (whole, Some(value)));
        // Go takes one dash or two.
        if let Some(whole) = whole
            .strip_prefix('-')
            .filter(|whole| whole.len() > 2 && has(self.valued, whole))
        {
            return (whole.to_owned(), value);
        }
        let letters = word
            .char_indices()
            .skip(1)
            .filter(|_| !whole.starts_with("--") && !self.has_value(whole));
        let short = letters
            .map(|(place, letter)| (format!("-{letter}"), &word[place + letter.len_utf8()..]));
        match short.into_iter().find(|(option, _)| self.has_value(option)) {
            // A shell takes `-ce` like `-ec`.
            Some((option, rest)) if has(self.shell, &option) && rest.len() < 3 => (option, None),
            Some((option, rest)) => (option, Some(rest).filter(|rest| !rest.is_empty())),
            None => (whole.to_owned(), value),
        }
    }
}

/// The file name of a program.
#[must_use]
pub(crate) fn name(word: &str) -> &str {
    Path::new(word)
        .file_name()
        .and_then(|name| name.to_str())
        .unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    const WORD: &str = "-[a-z=ä-]{0,4}|exec|run|A=1|\\PC{0,3}";

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn the_command_is_shorter_than_the_line(place in 0..WRAPPERS.len(), rest in prop::collection::vec(WORD, 0..8)) {
            let program = WRAPPERS[place].names.split(' ').next_back().unwrap();
            let words = [vec![program.to_owned()], rest].concat();
            if let Some(Wrapped { command: Command::Words(inner), .. }) = wrapped(&words) {
                prop_assert!(inner.len() < words.len() && words.ends_with(inner));
            }
        }
    }
}
