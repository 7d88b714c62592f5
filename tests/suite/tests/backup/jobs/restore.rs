//! The steps of `docs/restore.md` for restic, with what the job `restic` has stored. A laptop
//! shares the repository, and a killed job has left it locked.

use super::*;

/// The cat was deleted a week ago. The laptop has the newest snapshot, and a cat at the same path.
const HISTORY: &str = r#"
    ago() { date -d "$1 days ago" '+%F %T'; }
    restic init
    restic backup --host odin --time "$(ago 8)" /tank/kubernetes /tank/photos
    rm /tank/photos/2025/cat.jpg
    restic backup --host odin --time "$(ago 7)" /tank/kubernetes /tank/photos"#;
const LAPTOP: &str = "
    mkdir -p /tank/photos/2025 && echo lion >/tank/photos/2025/cat.jpg
    restic backup --host laptop /tank/photos";

fn house_with_history() -> Result<House> {
    let house = House::new()?;
    let server = house.machine("share tank /tank", &["sh", "-ec", HISTORY], "")?;
    server.with(0);
    house.job("restic", "forget")?.with(KILLED);

    // The laptop has made its backup before that lock.
    house.shell("mv repository/locks locks && mkdir repository/locks")?;
    house.host(LAPTOP, "")?.with(0);
    house.shell("mv locks/* repository/locks/")?;
    Ok(house)
}

/// The blocks below a heading of the page.
fn steps(heading: &str) -> Result<Vec<String>> {
    let page = fs::read_to_string(checkout().join(RESTORE))?;
    Ok(runbook::blocks(&page, heading))
}

#[test]
#[ignore = "needs root and restic"]
fn a_file_that_only_an_older_snapshot_has_comes_back() -> Result<()> {
    let mut house = house_with_history()?;
    let before = house.files("repository")?;
    let commands = restic_steps(
        "/test/repository",
        "/tank/photos/2025/cat.jpg",
        "/test/restored",
    )?;
    for suite in ["trixie", "bookworm"] {
        house.suite = suite;
        house.host(&commands, "")?.with(0);
        let cat = house.shell("cat restored/tank/photos/2025/cat.jpg && rm -r restored")?;
        assert_eq!(cat, "cat\n");
    }
    assert_eq!(house.files("repository")?, before);

    // A path that is not in the snapshot must not look like a success.
    let wrong = commands.replace("/tank/photos/2025/", "/srv/photos/2025/");
    let said = house.host(&wrong, "")?.with(2);
    assert!(said.contains("ls: cannot access"), "{said}");
    Ok(())
}

#[test]
#[ignore = "needs root and restic"]
fn a_new_server_gets_the_bucket_and_the_photos_back() -> Result<()> {
    let mut house = house_with_history()?;
    let bucket = house.files("tank/kubernetes/pvc-minio/velero")?;
    let photos = house.files("tank/photos")?;

    let mut blocks = steps("### A cluster that is gone")?;
    blocks.retain(|block| block.contains("restic "));
    let (list, restore) = blocks.split_first().context("no step runs restic")?;
    // The reader takes the last snapshot of the list.
    let commands = format!(
        "unset RESTIC_REPOSITORY RESTIC_PASSWORD
         {{ {list} }} >/tmp/list
         id=$(grep -o '^[0-9a-f]\\{{8\\}} ' /tmp/list | tail -n 1)
         {}",
        restore.concat().replace(" ID ", " $id ")
    );

    for (suite, mode) in [
        ("trixie", "ReadOnly"),
        ("bookworm", "ReadOnly"),
        ("trixie", "ReadWrite"),
    ] {
        house.suite = suite;
        house.shell(&format!(
            "rm -r tank && mkdir -p tank/photos tank/kubernetes/pvc-new/velero && echo {mode} >access-mode"
        ))?;
        let server = house.machine("share tank /tank", &["bash", "-ec", &commands], "")?;
        server.with(0);

        // Velero would delete the expired Backups of a bucket that it may write to.
        let expected = if mode == "ReadOnly" { &bucket } else { "" };
        assert_eq!(house.files("tank/kubernetes/pvc-new/velero")?, expected);
        assert_eq!(house.files("tank/photos")?, photos);
    }
    Ok(())
}
