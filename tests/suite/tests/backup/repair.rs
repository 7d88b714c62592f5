//! A real restic repository has lost data or has a new password, and its owner follows the runbook.

use super::*;

const RUNBOOK: &str = "rules/runbooks/BackupDamaged.md";

/// Each snapshot has the cat. Two files are in one snapshot each, and no longer in the original.
/// The pack of one is lost, and that of the other is changed. `sums` has what was backed up.
const HARM: &str = r#"cd
    for size in 0 200 400 600 0; do
      ((size == 0)) || head -c ${size}k /dev/urandom >photos/$size
      restic -r REPOSITORY backup --host odin ~/photos
      (cd photos && sha256sum -- *) >>sums
      rm -f photos/[24]00
    done
    rm "$(find REPOSITORY/data -type f -size +190k -size -300k)"
    perl -0777 -i -pe 'substr($_, 1e3, 1) ^= "\x01"' "$(find REPOSITORY/data -type f -size +390k -size -500k)""#;
/// Restores each snapshot, and lists its files in `compared`.
const RESTORE_ALL: &str = r#"cd
    for id in $(ls REPOSITORY/snapshots); do
      restic -r REPOSITORY restore "$id:$HOME/photos" --target "restored/$id"
      for file in restored/$id/*; do
        name=${file##*/}
        if grep -qx "$(sha256sum <$file | cut -c -64)  $name" sums; then echo "$name whole"; else echo "$name $(wc -c <$file)"; fi
      done >>unsorted
    done
    sort unsorted | uniq -c | xargs >compared"#;

impl Photos {
    /// Follows the runbook for a pack that is lost or damaged.
    pub(super) fn repair(&self) -> Result<()> {
        self.run("restic -r REPOSITORY check --read-data >~/said 2>&1 || true")?;
        self.run(&documented(RUNBOOK, "## Repair a pack or the index")?)?;
        self.run(
            "cd; sed -n 's|^restic repair packs|restic -r REPOSITORY repair packs|p' said | bash -e
             restic -r REPOSITORY backup --force --host odin ~/photos",
        )?;
        let check = documented(RUNBOOK, "### Check the repair")?;
        if self.run(&check).is_err() {
            self.run(&documented(RUNBOOK, "### Give up what is lost")?)?;
        }
        Ok(())
    }

    /// The page of an exporter that has just started.
    fn read_once(&self) -> Result<Page> {
        let config = format!(
            "backup: {{targets: {{photos: {{restic: {{repository: {}, password-file: {}}}}}}}}}",
            self.path("repository").display(),
            self.path("password").display()
        );
        fs::write(self.path("exporter.yaml"), config)?;
        let text = Program::new("exporter", program("gjallarhorn-exporter")?)
            .args(["once", "--role", "backup", "--config", "exporter.yaml"])
            .args(["--state-dir", "state"])
            .within(self.folder.path())
            .run(DEFAULT_TIMEOUT)?;
        Ok(Page { text })
    }
}

#[test]
#[ignore = "needs root, restic, rclone, rsync and Prometheus"]
fn after_the_steps_for_a_lost_pack_every_snapshot_restores() -> Result<()> {
    let photos = Photos::new()?;
    photos.run(HARM)?;
    photos.repair()?;
    photos.run(RESTORE_ALL)?;
    assert_eq!(
        fs::read_to_string(photos.path("compared"))?,
        "1 200 0 1 400 0 3 600 whole 6 cat.jpg whole\n"
    );
    photos.restic(&["prune"])?;
    photos.restic(&["check", "--read-data"])?;
    assert_eq!(photos.read_once()?.need("backup_damaged", &[])?, 0.0);
    Ok(())
}

#[test]
#[ignore = "needs root, restic, rclone, rsync and Prometheus"]
fn a_new_password_that_the_exporter_lacks_is_no_damage() -> Result<()> {
    let photos = Photos::new()?;
    photos.backup()?;
    let exporter = photos.exporter()?;
    let value = |family: &str, labels: &[&str]| exporter.page().ok()?.value(family, labels);
    until("the read-back", DEFAULT_TIMEOUT, || {
        value("backup_damaged", &[])
    })?;

    // The exporter's file stays as it is, like the copy that systemd has made of it.
    photos.run(
        "cd; echo new >new
         restic -r REPOSITORY key passwd --new-password-file new
         restic -r REPOSITORY --password-file new backup --host odin ~/photos",
    )?;
    let denied = ["photos", "denied"];
    let is_damaged = until("a verdict", DEFAULT_TIMEOUT, || {
        let is_damaged = value("backup_damaged", &[]) == Some(1.0);
        let is_denied = value("gjallarhorn_source_state", &denied) == Some(1.0);
        (is_damaged || is_denied).then_some(is_damaged)
    })?;
    assert!(!is_damaged);

    let restarted = photos.read_once()?;
    assert_eq!(restarted.need("gjallarhorn_source_state", &denied)?, 1.0);
    photos.run("cat ~/new >~/password")?;
    until("the repository to be read", DEFAULT_TIMEOUT, || {
        value("gjallarhorn_source_state", &["photos", "restic", "\"ok\""]).filter(|is| *is == 1.0)
    })?;
    Ok(())
}
