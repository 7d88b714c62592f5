//! The stores and the source `s3` with real servers, which check signatures and are read-only.

#![expect(
    clippy::unwrap_used,
    reason = "a test; its helpers stand outside of test functions"
)]

use std::fs::{self, OpenOptions, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

use gjallarhorn_rig::rclone::Rclone;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_role_backup::Config;
use gjallarhorn_role_backup::for_tests::stores::{Access, Address, Entry, Store};
use gjallarhorn_role_backup::for_tests::{Paths, Wanted};
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::{FailureKind, bounded};
use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};
use tempfile::TempDir;

const SECRET: &str = "planted/secret+8391=";

/// The folder of a server, with a small repository in `backups/odin`.
fn served() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in [
        ("config", "x"),
        ("snapshots/0a1b", "one"),
        ("snapshots/2c3d", "three"),
        ("keys/ff", "key"),
    ] {
        write(
            &folder.path().join("backups/odin").join(name),
            text,
            1_797_595_200,
        );
    }
    folder
}

fn write(path: &Path, text: &str, seconds: u64) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
    let time = UNIX_EPOCH + Duration::from_secs(seconds);
    OpenOptions::new()
        .write(true)
        .open(path)
        .unwrap()
        .set_modified(time)
        .unwrap();
}

/// Writes a credentials file and returns the access with it.
fn access(folder: &TempDir, credentials: &str) -> Access {
    let file = folder.path().join("credentials");
    fs::write(&file, credentials).unwrap();
    Access {
        credentials_file: Some(SecretFile::new(file.display().to_string())),
        ..Access::default()
    }
}

fn keys(secret: &str) -> String {
    format!("AWS_ACCESS_KEY_ID=odin\nAWS_SECRET_ACCESS_KEY={secret}\n")
}

fn s3(folder: &TempDir, options: &[&str]) -> Rclone {
    let key = format!("odin,{SECRET}");
    Rclone::serve(
        "s3",
        folder.path(),
        &[&["--read-only", "--auth-key", &key], options].concat(),
    )
    .unwrap()
}

fn store_at(address: &str, access: Access) -> Box<dyn Store> {
    let address: Address = address.parse().unwrap();
    address.open("/".as_ref(), access)
}

fn names(store: &mut dyn Store, folder: &str) -> Vec<(String, u64, Option<i64>)> {
    let entries = store.list(folder, 10).unwrap();
    let row = |entry: Entry| {
        (
            entry.name,
            entry.size,
            entry.modified.map(|time| time.as_second()),
        )
    };
    let mut rows: Vec<_> = entries.into_iter().map(row).collect();
    rows.sort();
    rows
}

#[test]
#[ignore = "needs rclone"]
fn a_repository_on_a_rest_server_is_read() {
    let (folder, own) = (served(), tempfile::tempdir().unwrap());
    let server = Rclone::serve(
        "restic",
        folder.path(),
        &["--user", "odin", "--pass", SECRET],
    )
    .unwrap();
    let address = format!(
        "rest:{}/backups/odin",
        server.url.replace("://", "://odin@")
    );
    let open = |credentials: &str| store_at(&address, access(&own, credentials));

    let mut store = open(&format!("RESTIC_REST_PASSWORD={SECRET}"));
    assert_eq!(
        names(&mut *store, "snapshots"),
        [("0a1b".into(), 3, None), ("2c3d".into(), 5, None)]
    );
    // rclone lists a folder that does not exist. Its 404 means that the storage has failed.
    assert_eq!(names(&mut *store, "index"), []);
    assert_eq!(store.get("snapshots/2c3d", 5).unwrap(), b"three");
    assert_eq!(
        store.get("snapshots/gone", 5).unwrap_err().kind,
        FailureKind::Absent
    );
    let failure = open("RESTIC_REST_PASSWORD=wrong")
        .list("snapshots", 10)
        .unwrap_err();
    assert!(
        chain(&failure)
            .contains("denied: status 401: 401 Unauthorized; the user or the password is wrong"),
        "{}",
        chain(&failure)
    );
}

#[test]
#[ignore = "needs rclone"]
fn a_repository_in_a_bucket_is_read() {
    let (folder, own) = (served(), tempfile::tempdir().unwrap());
    let server = s3(&folder, &[]);
    let open = |path: &str, secret: &str| {
        store_at(
            &format!("s3:{}/{path}", server.url),
            access(&own, &keys(secret)),
        )
    };

    let mut store = open("backups/odin", SECRET);
    let time = Some(1_797_595_200);
    assert_eq!(
        names(&mut *store, "snapshots"),
        [("0a1b".into(), 3, time), ("2c3d".into(), 5, time)]
    );
    assert_eq!(names(&mut *store, "locks"), []);
    assert_eq!(store.get("snapshots/2c3d", 5).unwrap(), b"three");
    assert_eq!(
        store.get("snapshots/gone", 5).unwrap_err().kind,
        FailureKind::Absent
    );
    for (path, secret, words) in [
        (
            "backups/odin",
            "wrong",
            "; the line `AWS_SECRET_ACCESS_KEY=…` of the credentials file is wrong",
        ),
        (
            "nowhere/odin",
            SECRET,
            "refused: status 404 NoSuchBucket: The specified bucket does not exist; there is no bucket `nowhere`",
        ),
    ] {
        let failure = open(path, secret).list("snapshots", 10).unwrap_err();
        assert!(chain(&failure).ends_with(words), "{}", chain(&failure));
    }
}

/// An HTTPS server with a self-signed certificate, and the certificate.
fn with_tls(folder: &TempDir, own: &TempDir, is_ca: IsCa) -> (Rclone, String) {
    let mut params = CertificateParams::new(vec!["127.0.0.1".to_owned()]).unwrap();
    params.is_ca = is_ca;
    let pair = KeyPair::generate().unwrap();
    let pem = params.self_signed(&pair).unwrap().pem();
    let [certificate, key] = [
        ("certificate.pem", &pem),
        ("key.pem", &pair.serialize_pem()),
    ]
    .map(|(name, text)| {
        fs::write(own.path().join(name), text).unwrap();
        own.path().join(name).display().to_string()
    });
    (s3(folder, &["--cert", &certificate, "--key", &key]), pem)
}

#[test]
#[ignore = "needs rclone"]
fn a_private_certificate_is_trusted_with_ca_file() {
    let (folder, own) = (served(), tempfile::tempdir().unwrap());
    let ca_file = own.path().join("ca.pem");
    let open = |server: &Rclone| {
        let access = Access {
            ca_file: Some(ca_file.clone()),
            ..access(&own, &keys(SECRET))
        };
        store_at(&format!("s3:{}/backups/odin", server.url), access)
    };

    let (server, certificate) = with_tls(&folder, &own, IsCa::Ca(BasicConstraints::Unconstrained));
    fs::write(&ca_file, &certificate).unwrap();
    open(&server).list("keys", 10).unwrap();

    let (server, certificate) = with_tls(&folder, &own, IsCa::ExplicitNoCa);
    let mut store = open(&server);
    let text = chain(&store.list("keys", 10).unwrap_err());
    assert!(
        text.ends_with("is the right certificate in `ca-file`?"),
        "{text}"
    );
    // The file is corrected while the exporter is running.
    fs::write(&ca_file, &certificate).unwrap();
    assert_eq!(names(&mut *store, "keys").len(), 1);
}

/// The certificate that kopia makes names only 127.0.0.1.
#[test]
#[ignore = "needs rclone"]
fn a_certificate_needs_no_name_if_it_is_itself_in_ca_file() {
    let (folder, own) = (served(), tempfile::tempdir().unwrap());
    let (server, certificate) = with_tls(&folder, &own, IsCa::ExplicitNoCa);
    let (_, stranger) = with_tls(&folder, &tempfile::tempdir().unwrap(), IsCa::ExplicitNoCa);
    for (trusted, is_accepted) in [(stranger, false), (certificate, true)] {
        let ca_file = own.path().join(format!("{is_accepted}.pem"));
        fs::write(&ca_file, trusted).unwrap();
        let access = Access {
            ca_file: Some(ca_file),
            ..access(&own, &keys(SECRET))
        };
        let url = server.url.replace("127.0.0.1", "localhost");
        let listed = store_at(&format!("s3:{url}/backups/odin"), access).list("keys", 10);
        assert_eq!(listed.is_ok(), is_accepted, "{listed:?}");
    }
}

#[test]
#[ignore = "needs rclone"]
fn a_mirror_with_more_objects_than_are_kept_is_as_old_as_its_newest() {
    let (folder, own) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    for number in 0..=20_000 {
        let name = format!("photos/album {}/IMG_{number}.jpg", number / 500);
        write(&folder.path().join(name), "photo", 1_000_000 - number);
    }
    let server = Rclone::serve("s3", folder.path(), &["--etag-hash", ""]).unwrap();
    let text = format!(
        "targets: {{x: {{s3: {{bucket: 's3:{}/photos'}}}}}}",
        server.url
    );
    let config: Config = gjallarhorn_service::config::parse("backup", &text).unwrap();
    let paths = Paths {
        root: "/".into(),
        state: own.path().into(),
        target: "x".into(),
    };
    let mut source = config.targets["x"].source.open(&paths, true);
    let reading = source.read("2026-12-18T12:00:00Z".parse().unwrap(), &Wanted::default);
    let backups = reading.unwrap().items[""].backups.clone();
    let found = backups
        .iter()
        .map(|one| (one.finished.as_second(), one.files));
    assert_eq!(Vec::from_iter(found), [(1_000_000, Some(20_001))]);
}

#[test]
#[ignore = "needs rclone"]
fn dumps_are_listed_but_not_downloaded() {
    let (folder, own) = (served(), tempfile::tempdir().unwrap());
    for day in 1..=1005 {
        write(
            &folder.path().join(format!("dumps/pg/{day:04}.dump")),
            "dump",
            day * 86_400,
        );
    }
    let server = s3(&folder, &[]);
    access(&own, &keys(SECRET));
    let credentials = own.path().join("credentials");
    let text = format!(
        "targets: {{pg: {{s3: {{bucket: 's3:{}/dumps', prefix: pg/, credentials-file: {}}}}}}}",
        server.url,
        credentials.display()
    );
    let config: Config = gjallarhorn_service::config::parse("backup", &text).unwrap();
    let paths = Paths {
        root: "/".into(),
        state: own.path().into(),
        target: "pg".into(),
    };
    let mut source = config.targets["pg"].source.open(&paths, true);
    for readings in 1..=2 {
        let reading = source
            .read("2026-12-18T12:00:00Z".parse().unwrap(), &Wanted::default)
            .unwrap();
        let backups = &reading.items[""].backups;
        let newest = backups
            .iter()
            .map(|backup| backup.finished.as_second())
            .max();
        assert_eq!((backups.len(), newest), (1005, Some(1005 * 86_400)));
        // A page holds a thousand.
        until("two lists for each reading", DEFAULT_TIMEOUT, || {
            (server.count("LIST BUCKET") >= 2 * readings).then_some(())
        })
        .unwrap();
        assert_eq!(
            (server.count("LIST BUCKET"), server.count("GET OBJECT")),
            (2 * readings, 0)
        );
    }
}

/// Without reading back, the access key needs `s3:ListBucket` and `s3:GetObject`, and nothing below
/// `data` and `index`.
#[test]
#[ignore = "needs rclone"]
fn a_repository_is_read_with_lists_and_gets_only() {
    let (folder, own) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let recorded = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/restic/0.18-v2");
    for part in ["keys", "snapshots", "locks"] {
        let copy = folder.path().join("backups/odin").join(part);
        fs::create_dir_all(&copy).unwrap();
        for name in bounded::list(&recorded.join(part), 10).unwrap() {
            fs::copy(recorded.join(part).join(&name), copy.join(name)).unwrap();
        }
    }
    let server = s3(&folder, &[]);
    access(&own, &keys(SECRET));
    let password = own.path().join("password");
    fs::write(&password, "another").unwrap();
    fs::set_permissions(&password, Permissions::from_mode(0o600)).unwrap();
    let text = format!(
        "targets: {{odin: {{restic: {{repository: 's3:{}/backups/odin', credentials-file: {}, password-file: {}, read-back-per-day: 0}}}}}}",
        server.url,
        own.path().join("credentials").display(),
        password.display()
    );
    let config: Config = gjallarhorn_service::config::parse("backup", &text).unwrap();
    let paths = Paths {
        root: "/".into(),
        state: own.path().into(),
        target: "odin".into(),
    };
    let mut source = config.targets["odin"].source.open(&paths, false);
    // The keys are listed once. After that, one list is all that a reading with nothing new needs.
    for lists in [2, 3] {
        let reading = source
            .read("2026-12-18T12:00:00Z".parse().unwrap(), &Wanted::default)
            .unwrap();
        assert_eq!(
            reading
                .items
                .values()
                .map(|item| item.backups.len())
                .sum::<usize>(),
            3
        );
        until("the lists", DEFAULT_TIMEOUT, || {
            (server.count("LIST BUCKET") == lists).then_some(())
        })
        .unwrap();
        let gets = ["keys", "snapshots", "locks"]
            .map(|part| server.count(&format!("GET OBJECT Bucket: backups Object: odin/{part}/")));
        assert_eq!(gets, [2, 3, 1]);
        // The server has two lines for a list, in some versions a third, and at least one for any
        // other request.
        let others = server.count("serve s3: ") - server.count("serve s3: Listed") - 2 * lists;
        assert_eq!(others, gets.iter().sum::<usize>());
    }
}
