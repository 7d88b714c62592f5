//! A random machine with claims, and a job of restic that may leave some of them out.

use std::os::unix::fs::symlink;

use gjallarhorn_rig::dice::Dice;

use super::super::jobs::noise;
use super::super::*;

/// Root without the right to read what is closed, like any other user.
const AS_USER: &str = "setpriv --bounding-set=-dac_override,-dac_read_search";
const CLAIMS: usize = 6;

pub(super) struct Claim {
    pub(super) path: PathBuf,
    /// The contents of its files. No two are the same.
    pub(super) files: Vec<Vec<u8>>,
    /// What is special about it.
    pub(super) kind: &'static str,
}

pub(super) struct House {
    pub(super) repository: Repository,
    pub(super) claims: Vec<Claim>,
    pub(super) dice: Dice,
    /// Shell commands that mount its file systems.
    pub(super) mounts: String,
    options: String,
    /// The name that its job gives to restic.
    pub(super) host: &'static str,
}

pub(super) fn pick<T: Clone>(dice: &mut Dice, all: &[T]) -> T {
    all[usize::try_from(dice.below(all.len().try_into().unwrap())).unwrap()].clone()
}

impl House {
    pub(super) fn new(repository: Repository, seed: u64) -> House {
        let (mounts, options) = (String::new(), String::new());
        let mut house = House {
            repository,
            claims: Vec::new(),
            dice: Dice::new(seed),
            mounts,
            options,
            host: "odin",
        };
        for folder in ["tank/k8s", "other"] {
            house.repository.write(&format!("{folder}/readme"), 100);
        }
        symlink("tank/k8s", house.repository.path("storage")).unwrap();
        let storage = pick(&mut house.dice, &["tank/k8s", "tank/k8s", "storage"]);
        for number in 0..CLAIMS {
            house.add_claim(storage, &format!("pvc-{number}"));
        }
        house
    }

    fn add_claim(&mut self, storage: &str, name: &str) {
        const KINDS: [&str; 14] = [
            "exclude",
            "exclude-file",
            "iexclude",
            "exclude-if-present",
            "exclude-caches",
            "exclude-larger-than",
            "pattern",
            "closed",
            "closed file",
            "link",
            "child",
            "child",
            "hard link",
            "sparse",
        ];
        let kind = if self.dice.chance(550) {
            pick(&mut self.dice, &KINDS)
        } else {
            "plain"
        };
        let (folder, mut files) = (format!("{storage}/{name}"), Vec::new());
        let path = self.repository.path(&folder);
        let mut write = |file: &str, bytes| {
            self.repository.write(&format!("{folder}/{file}"), bytes);
            files.push(noise(&format!("{folder}/{file}"), bytes));
        };
        write("base/table", 3000);
        for file in [
            "version",
            "base/1/2/3/deep",
            "a \"b\" \\ ä\u{a0}\n/c\t",
            "logs/today",
        ] {
            if self.dice.chance(500) {
                write(file, pick(&mut self.dice, &[40, 900, 9000]));
            }
        }
        // All of the claim, or one folder of it.
        let part = format!("{name}{}", pick(&mut self.dice, &["", "/base"]));
        let inside = self.repository.path(storage).join(&part);
        let close =
            |path: &Path| fs::set_permissions(path, fs::Permissions::from_mode(0o0)).unwrap();
        match kind {
            "exclude-file" => fs::write(self.repository.path(name), &part).unwrap(),
            "exclude-if-present" => fs::write(inside.join(".nobackup"), "too large").unwrap(),
            "exclude-caches" => fs::write(
                inside.join("CACHEDIR.TAG"),
                "Signature: 8a477f597d28d172789f06886806bc55",
            )
            .unwrap(),
            "exclude-larger-than" => write("base/large", 60_000),
            "pattern" => write("base/main.db", 500),
            "closed" => close(&inside),
            "closed file" => close(&path.join("base/table")),
            "link" => {
                let moved = self
                    .repository
                    .path(pick(&mut self.dice, &["other", "tank"]))
                    .join(name);
                fs::rename(&path, &moved).unwrap();
                symlink(&moved, &path).unwrap();
            }
            // The same files stay below the mount point, where restic cannot see them.
            "child" => {
                self.mounts +=
                    &format!("(cd {folder} && mount -t tmpfs child \"$PWD\" && cp -a . \"$PWD\")\n")
            }
            "hard link" => fs::hard_link(path.join("base/table"), path.join("twin")).unwrap(),
            "sparse" => fs::File::create(path.join("image"))
                .unwrap()
                .set_len(40_000)
                .unwrap(),
            _ => {}
        }
        self.options += &match kind {
            "exclude" => format!(" --exclude {part}"),
            "exclude-file" => format!(" --exclude-file $top/{name}"),
            "iexclude" => format!(" --iexclude {}", part.to_uppercase()),
            "exclude-if-present" => " --exclude-if-present .nobackup".to_owned(),
            "exclude-caches" => " --exclude-caches".to_owned(),
            "exclude-larger-than" => " --exclude-larger-than 50k".to_owned(),
            "pattern" => " --exclude '*.db'".to_owned(),
            "child" if self.dice.chance(500) => " --one-file-system".to_owned(),
            _ => String::new(),
        };
        self.claims.push(Claim { path, files, kind });
    }

    /// What stands before a command, so that it runs as root or as a user.
    pub(super) fn someone(&mut self) -> &'static str {
        pick(&mut self.dice, &["", AS_USER])
    }

    /// The shell commands of its job.
    pub(super) fn job(&mut self, suite: &str) -> String {
        let (within, paths) = pick(
            &mut self.dice,
            &[
                (".", "$top/tank"),
                (".", "$top/tank/k8s"),
                (".", "$top/tank $top/other"),
                (".", "$top/storage/pvc-*"),
                (".", "$top/storage $top/other"),
                (".", "tank/k8s"),
                ("tank", "."),
                ("tank", ". $top/other"),
                ("other", "../tank"),
            ],
        );
        // A job in a container has another name.
        self.host = pick(&mut self.dice, &["odin", "odin", "Odin.lan", "home"]);
        // A snapshot that was forgotten has left the blobs of two claims in packs of their own.
        format!(
            "\"$restic\" {suite} -q backup tank/k8s/pvc-[01] && rm -f r/snapshots/*
             cd {within} && {{ {} \"$restic\" {suite} -q backup --host {}{} {paths} || [ $? = 3 ]; }}",
            self.someone(),
            self.host,
            self.options
        )
    }

    /// Damages one repository of three, and says how.
    pub(super) fn damage(&mut self) -> Option<&'static str> {
        let kinds = [
            "pack deleted",
            "pack deleted",
            "pack deleted",
            "pack cut",
            "pack changed",
            "index deleted",
            "config deleted",
            "config changed",
            "key deleted",
            "key changed",
        ];
        let kind = self
            .dice
            .chance(333)
            .then(|| pick(&mut self.dice, &kinds))?;
        let folder = self.repository.path(match kind.split(' ').next() {
            Some("index") => "r/index",
            Some("config") => "r/config",
            Some("key") => "r/keys",
            _ => "r/data",
        });
        let files = self
            .repository
            .content()
            .into_iter()
            .filter(|(path, _)| path.starts_with(&folder) && path.is_file());
        // Their names differ from run to run.
        let mut files: Vec<_> = files
            .map(|(path, (bytes, _))| (bytes.len(), path, bytes))
            .collect();
        files.sort();
        let (length, path, mut bytes) = pick(&mut self.dice, &files);
        fs::remove_file(&path).unwrap();
        match kind {
            "pack cut" => fs::write(path, &bytes[..length / 2]).unwrap(),
            "pack changed" | "config changed" | "key changed" => {
                bytes[length / 3] ^= 1;
                fs::write(path, bytes).unwrap();
            }
            _ => {}
        }
        Some(kind)
    }
}
