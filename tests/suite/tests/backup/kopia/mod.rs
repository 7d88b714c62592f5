//! A real kopia: its server is read, and a file is restored with the commands of `docs/restore.md`.
//! Only `make prove` runs this, because kopia is in no package.

use std::path::PathBuf;

use gjallarhorn_rig::peer::given;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::until;

use super::*;

mod notes;

#[test]
#[ignore = "needs kopia"]
fn a_kopia_server_is_read_and_a_file_restored() -> Result<()> {
    let folder = temporary()?;
    let path = |name: &str| folder.path().join(name);
    fs::create_dir_all(path("photos"))?;
    fs::write(path("photos/cat.jpg"), "a cat")?;
    let given = PathBuf::from(given("GJALLARHORN_KOPIA")?);
    let kopia = || {
        let program = Program::new("kopia", &given).env("KOPIA_PASSWORD", "word");
        let program = program.env("HOME", folder.path());
        program.env("KOPIA_CHECK_FOR_UPDATES", "false")
    };
    fs::create_dir(path("repository"))?;
    kopia()
        .args(["repository", "create", "filesystem", "--path"])
        .arg(path("repository"))
        .run(DEFAULT_TIMEOUT)?;
    kopia()
        .args(["snapshot", "create"])
        .arg(path("photos"))
        .run(DEFAULT_TIMEOUT)?;

    let port = free_port()?;
    let server = kopia().args([
        "server",
        "start",
        "--insecure",
        &format!("--address=http://127.0.0.1:{port}"),
    ]);
    let server = server.args([
        "--server-username=web",
        "--server-password=web",
        "--server-control-username=control",
    ]);
    let _server = server.arg("--server-control-password=word").start()?;
    fs::write(
        path("credentials"),
        "KOPIA_USERNAME=control\nKOPIA_PASSWORD=word\n",
    )?;
    fs::set_permissions(path("credentials"), Permissions::from_mode(0o600))?;
    let target = format!(
        "{{kopia: {{server: 'http://127.0.0.1:{port}', credentials-file: {}}}}}",
        path("credentials").display()
    );
    fs::write(
        path("exporter.yaml"),
        format!("backup: {{targets: {{photos: {target}}}}}"),
    )?;
    until("the snapshot in the metrics", DEFAULT_TIMEOUT, || {
        let exporter = Program::new("exporter", program("gjallarhorn-exporter").ok()?)
            .args(["once", "--role", "backup"]);
        let exporter = exporter
            .arg("--config")
            .arg(path("exporter.yaml"))
            .arg("--state-dir")
            .arg(path("state"));
        let page = Page {
            text: exporter.run(DEFAULT_TIMEOUT).ok()?,
        };
        (page.value("backup_last_files", &[r#"target="photos""#]) == Some(1.0)).then_some(())
    })?;

    // Only the older snapshot has the cat, and the list begins with that one.
    fs::rename(path("photos/cat.jpg"), path("photos/dog.jpg"))?;
    kopia()
        .args(["snapshot", "create"])
        .arg(path("photos"))
        .run(DEFAULT_TIMEOUT)?;
    let id = "$(kopia snapshot list --all | grep -oE ' k[0-9a-f]{32}' | head -n 1)";
    let script = documented(RESTORE, "## Restore from a backup of kopia")?
        .replace(" ID/", &format!(" {id}/"))
        .replace("/FILE", "/cat.jpg")
        .replace("/tmp/restored-FILE", "restored.jpg");
    let programs = given.with_file_name("");
    let shell = Program::new("shell", "bash")
        .args(["-euxc", &script])
        .within(folder.path())
        .env("HOME", folder.path());
    let shell = shell.env(
        "PATH",
        format!("{}:{}", programs.display(), std::env::var("PATH")?),
    );
    shell
        .env("KOPIA_PASSWORD", "word")
        .env("KOPIA_CHECK_FOR_UPDATES", "false")
        .run(DEFAULT_TIMEOUT)?;
    assert_eq!(fs::read_to_string(path("restored.jpg"))?, "a cat");
    Ok(())
}
