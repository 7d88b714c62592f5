//! Jobs as people write them, and what the role makes of their snapshots.

use std::io::Write as _;
use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use gjallarhorn_role_backup::for_tests::restic::Id;
use gjallarhorn_role_backup::for_tests::{Expectation, Item, Schedule, Status};
use sha2::{Digest as _, Sha256};

use super::*;

impl Repository {
    /// Writes a file that has nothing in common with one of another name.
    pub(super) fn write(&self, name: &str, bytes: usize) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), noise(name, bytes)).unwrap();
    }

    /// Restic opens it at once. With a key of its own, each command takes half a second.
    pub(super) fn with_cheap_key(version: &str) -> Repository {
        let repository = Repository(tempfile::tempdir().unwrap());
        repository.restic(NEW, &["init", "--repository-version", version]);
        repository.replace_keys(1);
        repository
    }

    /// Leaves one key, for which scrypt takes 2 to the power of `log_n` KiB.
    fn replace_keys(&self, log_n: u8) {
        use aes::cipher::{
            BlockCipherEncrypt as _, KeyInit as _, KeyIvInit as _, StreamCipher as _,
        };

        let mut data = self.restic(NEW, &["cat", "masterkey"]).into_bytes();
        let (mut derived, salt, vector) = ([0; 64], [1; 64], [2; 16]);
        scrypt::scrypt(
            PASSWORD.as_bytes(),
            &salt,
            &scrypt::Params::new(log_n, 8, 1).unwrap(),
            &mut derived,
        )
        .unwrap();
        ctr::Ctr128BE::<aes::Aes256>::new_from_slices(&derived[..32], &vector)
            .unwrap()
            .apply_keystream(&mut data);
        let mut mask = vector.into();
        aes::Aes128::new_from_slice(&derived[32..48])
            .unwrap()
            .encrypt_block(&mut mask);
        let code = poly1305::Poly1305::new_from_slice(&[&derived[48..], &mask[..]].concat())
            .unwrap()
            .compute_unpadded(&data);
        let [salt, data] = [salt.to_vec(), [&vector[..], &data, &code].concat()]
            .map(|bytes| BASE64_STANDARD.encode(bytes));
        let key = format!(
            r#"{{"kdf":"scrypt","N":{},"r":8,"p":1,"salt":"{salt}","data":"{data}"}}"#,
            1 << log_n
        );
        fs::remove_dir_all(self.path("r/keys")).unwrap();
        fs::create_dir(self.path("r/keys")).unwrap();
        let name = Id::of(key.as_bytes()).to_string();
        fs::write(self.path("r/keys").join(name), key).unwrap();
    }

    fn pipe(&self, arguments: &[&str], content: &[u8]) {
        let mut backup = self.command(
            NEW,
            &[&["backup", "--stdin", "--host", "odin"], arguments].concat(),
        );
        let mut backup = backup.stdin(Stdio::piped()).spawn().unwrap();
        backup.stdin.take().unwrap().write_all(content).unwrap();
        assert!(backup.wait().unwrap().success());
    }

    fn items(&self) -> BTreeMap<String, Item> {
        self.read(PASSWORD, modified(&self.path("r/snapshots")))
            .unwrap()
            .items
    }
}

pub(super) fn noise(seed: &str, bytes: usize) -> Vec<u8> {
    (0..)
        .flat_map(|number| Sha256::digest(format!("{seed}{number}")))
        .take(bytes)
        .collect()
}

fn status(item: &Item) -> Status {
    let schedule = Schedule::Every(Duration::from_secs(86_400));
    Status::of(
        item,
        &Expectation {
            schedule,
            grace: Duration::ZERO,
            since: Timestamp::UNIX_EPOCH,
        },
    )
}

#[test]
#[ignore = "needs restic"]
fn a_dump_of_0_bytes_and_the_gzip_of_nothing_are_no_good_backups() {
    let repository = Repository::with_cheap_key("2");
    for bytes in [589_000, 589_000, 0] {
        repository.write("dumps/db.sql", bytes);
        repository.restic(NEW, &["backup", "--host", "odin", "dumps"]);
    }
    let nothing = Command::new("gzip")
        .stdin(Stdio::null())
        .output()
        .unwrap()
        .stdout;
    let dump = noise("dump", 589_000);
    for content in [
        &dump, &dump, &nothing, &nothing, &nothing, &nothing, &nothing,
    ] {
        repository.pipe(&["--stdin-filename", "db.sql.gz"], content);
    }
    let sizes = |item: &Item| {
        let Status {
            last, last_good, ..
        } = status(item);
        (
            last.unwrap().size,
            last_good.unwrap().size,
            item.contents.len(),
        )
    };
    let sizes: Vec<_> = repository.items().values().map(sizes).collect();
    assert_eq!(
        sizes,
        [(Some(20), Some(589_000), 0), (Some(0), Some(589_000), 1)]
    );
}

#[test]
#[ignore = "needs restic"]
fn a_job_for_the_folder_above_replaces_another_only_if_it_has_its_files() {
    let repository = Repository::with_cheap_key("2");
    fs::write(repository.path("excluded"), "photos\n").unwrap();
    let jobs: [(&str, &str, &[&str]); 5] = [
        ("all", NEW, &[]),
        ("exclude", NEW, &["--exclude", "photos"]),
        ("exclude-file", NEW, &["--exclude-file", "excluded"]),
        ("iexclude", NEW, &["--iexclude", "PHOTOS"]),
        ("old", OLD, &["--exclude-file", "excluded"]),
    ];
    for (host, suite, options) in jobs {
        repository.write(&format!("{host}/photos/cat.jpg"), 100_000);
        repository.write(&format!("{host}/film.mkv"), 300_000);
        repository.restic(
            suite,
            &["backup", "--host", host, &format!("{host}/photos")],
        );
        repository.restic(
            suite,
            &[&["backup", "--host", host, host], options].concat(),
        );
    }
    let items = repository.items();
    let kept = items.iter().filter(|(name, _)| name.ends_with("/photos"));
    let kept: Vec<_> = kept
        .map(|(name, _)| name.split(':').next().unwrap())
        .collect();
    assert_eq!(kept, ["exclude-file", "exclude", "iexclude", "old"]);
}

#[test]
#[ignore = "needs restic"]
fn a_job_that_stays_on_its_file_system_replaces_none_for_another() {
    const MOUNT: &str = r#"mount -t tmpfs tmpfs srv/photos && cp cat.jpg srv/photos &&
        "$@" srv/photos && "$@" --one-file-system srv"#;
    let repository = Repository::new("2");
    repository.write("cat.jpg", 100_000);
    repository.write("srv/film.mkv", 300_000);
    fs::create_dir(repository.path("srv/photos")).unwrap();
    let restic = repository.command(NEW, &["backup"]);
    let mut both = Command::new("unshare");
    both.args(["--map-root-user", "--mount", "sh", "-c", MOUNT, "sh"])
        .arg(restic.get_program())
        .args(restic.get_args());
    assert!(
        both.current_dir(repository.0.path())
            .env("RESTIC_PASSWORD", PASSWORD)
            .status()
            .unwrap()
            .success()
    );
    assert_eq!(repository.items().len(), 2);
}

#[test]
#[ignore = "needs restic"]
fn two_dumps_are_told_apart_by_their_tags() {
    let repository = Repository::with_cheap_key("2");
    for name in ["stdin", "dump"] {
        repository.pipe(&["--stdin-filename", name, "--tag", "wiki"], b"pages");
        repository.pipe(&["--stdin-filename", name, "--tag", "shop"], b"goods");
    }
    let names: Vec<String> = repository.items().into_keys().collect();
    assert_eq!(
        names,
        [
            "odin:/dump (shop)",
            "odin:/dump (wiki)",
            "odin:/stdin (shop)",
            "odin:/stdin (wiki)"
        ]
    );
}

#[test]
#[ignore = "needs restic"]
fn a_job_that_skips_unchanged_folders_gets_a_note() {
    let repository = Repository::new("2");
    for _ in 0..2 {
        repository.restic(NEW, &["backup", "--skip-if-unchanged", "a"]);
    }
    let reading = repository
        .read(
            PASSWORD,
            modified(&repository.path("r")) + SignedDuration::from_hours(48),
        )
        .unwrap();
    assert_eq!(repository.listed().len(), 1);
    assert!(
        reading.notes[0].contains("--skip-if-unchanged"),
        "{:?}",
        reading.notes
    );
}

#[test]
#[ignore = "needs restic"]
fn a_repository_without_a_password_is_read() {
    let repository = Repository(tempfile::tempdir().unwrap());
    repository.write("a/one", 5);
    for arguments in [&["init"][..], &["backup", "a"]] {
        let mut restic = repository.command(NEW, arguments);
        assert!(
            restic
                .arg("--insecure-no-password")
                .env_remove("RESTIC_PASSWORD")
                .status()
                .unwrap()
                .success()
        );
    }
    fs::write(repository.path("password"), "").unwrap();
    let reading = read(repository.0.path(), Timestamp::MAX).unwrap();
    assert_eq!(
        reading
            .items
            .values()
            .map(|item| item.backups[0].size)
            .collect::<Vec<_>>(),
        [Some(5)]
    );
}

/// No restic of today writes such a key, so the test does. Restic then shows that it is one.
#[test]
#[ignore = "needs restic"]
fn a_key_that_asks_for_64_mib_is_opened() {
    let repository = Repository::new("2");
    repository.replace_keys(16);
    repository.restic(NEW, &["backup", "a"]);
    assert_eq!(
        repository
            .items()
            .values()
            .map(|item| item.backups[0].size)
            .collect::<Vec<_>>(),
        [Some(5)]
    );
}
