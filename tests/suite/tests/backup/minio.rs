//! Backups in a bucket are read with the least rights that `docs/backup/s3.md` names. Only
//! `make prove` runs this: it needs an S3 server with real policies.

use gjallarhorn_rig::minio::{ADMINISTRATOR, Minio, Request};
use gjallarhorn_suite::runbook;

use super::*;

/// The policy in `docs/backup/restic.md`, for the repository `odin` in the bucket `backups`.
fn read_restic() -> Result<String> {
    let page = fs::read_to_string(checkout().join("docs/backup/restic.md"))?;
    runbook::block_with(&page, "\"Statement\"")
}

/// That of all users.
const SECRET: &str = "planted-secret-8391";

/// A bucket with dumps, one with a restic repository, and a user who may read only what the
/// exporter needs of them.
fn server(photos: &Photos) -> Result<Minio> {
    let minio = Minio::start()?;
    minio
        .shell("mc mb minio/dumps minio/backups && echo dump >shop.dump && mc cp shop.dump minio/dumps/pg/shop.dump")?;
    let restic = |arguments: &[&str]| {
        let program =
            Program::new("restic", checkout().join("tests/rig/restic/restic.sh")).arg("trixie");
        let program = program
            .env("AWS_ACCESS_KEY_ID", ADMINISTRATOR.0)
            .env("AWS_SECRET_ACCESS_KEY", ADMINISTRATOR.1);
        let program = program
            .arg("--repo")
            .arg(format!("s3:{}/backups/odin", minio.url()));
        photos.with_password(program.args(arguments)).run(RESTIC)
    };
    restic(&["init"])?;
    restic(&[
        "backup",
        "--host",
        "odin",
        &photos.path("photos").display().to_string(),
    ])?;
    allow_as_documented(&minio)?;
    Ok(minio)
}

/// Runs the commands of the page that make a user and let it list dumps, and lets it read the
/// repository too.
fn allow_as_documented(minio: &Minio) -> Result<()> {
    let page = fs::read_to_string(checkout().join("docs/backup/s3.md"))?;
    let policy = runbook::block_with(&page, "\"Statement\"")?;
    let commands = runbook::section(&page, "## Permissions")
        .context("and commands")?
        .join("\n");
    let commands = commands.replace("SECRET", SECRET);
    let restic = read_restic()?;
    let folders = ["keys", "snapshots", "locks"]
        .map(|folder| format!("\"arn:aws:s3:::backups/odin/{folder}/*\""));
    let without_data = restic.replace(
        "\"arn:aws:s3:::backups/odin/*\"",
        &format!("[{}]", folders.join(",")),
    );
    minio.shell(&format!(
        "cat >list-dumps.json <<'END'\n{policy}END\n{commands}
         cat >read-restic.json <<'END'\n{restic}\nEND
         mc admin policy create minio read-restic read-restic.json
         cat >no-data.json <<'END'\n{without_data}\nEND
         mc admin policy create minio no-data no-data.json
         mc admin user add minio no-data {SECRET}
         mc admin policy attach minio no-data --user no-data
         mc admin user add minio lister {SECRET}
         mc admin policy attach minio list-dumps --user lister
         mc admin policy attach minio read-restic --user gjallarhorn"
    ))?;
    Ok(())
}

/// What the exporter reports of both targets as a user of the server, and what it asked for.
fn read_as(user: &str, minio: &Minio, photos: &Photos) -> Result<(Page, Vec<Request>)> {
    let credentials = photos.path("credentials");
    fs::write(
        &credentials,
        format!("AWS_ACCESS_KEY_ID={user}\nAWS_SECRET_ACCESS_KEY={SECRET}\n"),
    )?;
    let config = format!(
        "backup:
  targets:
    dumps: {{s3: {{bucket: 's3:{url}/dumps', prefix: pg/, credentials-file: {credentials}}}}}
    photos: {{restic: {{repository: 's3:{url}/backups/odin', password-file: {}, credentials-file: {credentials}}}}}
",
        photos.path("password").display(),
        url = minio.url(),
        credentials = credentials.display(),
    );
    fs::write(photos.path("exporter.yaml"), config)?;
    let mut page = Page::default();
    let requests = minio.requests(|| {
        let exporter = Program::new("exporter", program("gjallarhorn-exporter")?)
            .args(["once", "--role", "backup"]);
        let exporter = exporter.arg("--config").arg(photos.path("exporter.yaml"));
        page.text = exporter
            .arg("--state-dir")
            .arg(photos.path(user))
            .run(DEFAULT_TIMEOUT)?;
        Ok(())
    })?;
    Ok((page, requests))
}

#[test]
#[ignore = "needs MinIO"]
fn a_repository_and_dumps_are_read_by_a_user_who_may_only_list_and_get() -> Result<()> {
    let photos = Photos::new()?;
    let minio = server(&photos)?;
    let (page, requests) = read_as("gjallarhorn", &minio, &photos)?;
    assert_eq!(page.need("backup_snapshots", &["dumps"])?, 1.0);
    assert_eq!(page.need("backup_last_files", &["photos", "odin:"])?, 1.0);
    let others: Vec<&Request> = requests
        .iter()
        .filter(|request| {
            ![200, 206].contains(&request.status_code)
                || !["s3.ListObjectsV2", "s3.GetObject"].contains(&request.api.as_str())
        })
        .collect();
    assert!(
        others.is_empty() && requests.len() > 4,
        "{others:?} of {requests:?}"
    );

    assert!(page.need("backup_read_back_timestamp_seconds", &["photos"])? > 0.0);
    let reads_packs = |requests: &[Request]| {
        requests
            .iter()
            .any(|request| request.path.contains("/data/"))
    };
    assert!(reads_packs(&requests) && !reads_packs(&read_as("gjallarhorn", &minio, &photos)?.1));

    // With the rights that were enough for 0.2.0, the backups are still watched.
    let (page, _) = read_as("no-data", &minio, &photos)?;
    assert_eq!(
        page.need("backup_read_back_state", &["photos", "denied"])?,
        1.0
    );
    assert_eq!(
        (
            page.need("backup_last_files", &["photos"])?,
            page.value("backup_damaged", &[])
        ),
        (1.0, None)
    );

    let restore = documented(RESTORE, "## Dumps in a bucket")?
        .replace("FILE", "shop.dump")
        .replace("/tmp/", "");
    minio.shell(&format!("{restore}\ncmp shop.dump restored-shop.dump"))?;

    // The server does check: this user may not read the repository.
    let (page, requests) = read_as("lister", &minio, &photos)?;
    assert_eq!(page.need("backup_snapshots", &["dumps"])?, 1.0);
    assert_eq!(
        page.need("gjallarhorn_source_state", &["restic", "photos", "denied"])?,
        1.0
    );
    assert!(
        requests.iter().any(|request| request.status_code == 403),
        "{requests:?}"
    );
    Ok(())
}
