//! `setup --undo` takes back what the `setup` of each release did to a host.

use gjallarhorn_rig::debian::{self, Debian, NETWORK};
use gjallarhorn_rig::discord::{Limits, Peer};

use super::*;

const RECORD: &str = "/etc/gjallarhorn/setup-undo.json";
/// The other files of the recording. They had lines of a person before `setup` added its own.
const SHARED: [&str; 2] = [
    "/etc/prometheus/prometheus.yml",
    "/etc/prometheus/alertmanager.yml",
];
/// Names, owners, modes and bytes of what `setup` changes.
const STATE: &str = "find /etc/{prometheus,gjallarhorn,default} -printf '%p %u %g %m\\n' -type f -exec md5sum {} + | sort";

fn recorded(release: &str, file: &str) -> PathBuf {
    recording(release, "undo").join(file.rsplit('/').next().unwrap_or(file))
}

/// Sets a host up with the packages `old`, and undoes that with `new`. Records the files in
/// between, if they are missing.
pub(super) fn across_an_upgrade(release: &str, old: &[PathBuf], new: &[PathBuf]) -> Result<()> {
    let switch = debian::switch()?;
    let host = Debian::boot("bookworm", "pi-1", 2, &switch)?;
    let discord = host.beside(|| Peer::start(Limits::documented()))?;
    old.iter()
        .try_for_each(|package| host.put(package, "/root/old"))?;
    new.iter()
        .try_for_each(|package| host.put(package, "/root/new"))?;
    host.put(
        &checkout().join("tests/suite/fixtures/monitoring-host"),
        "/root",
    )?;
    host.shell(&format!(
        "ip route replace default via {NETWORK}.1; echo {} >url",
        discord.url()
    ))?;
    host.shell("apt-get update; apt-get install --yes --no-install-recommends prometheus{,-alertmanager,-node-exporter} ./old/*.deb")?;
    host.shell("monitoring-host/install.sh comments")?;
    let before = host.shell(STATE)?;
    host.shell("gjallarhorn-router setup pi-1 --yes --discord-webhook-url-file /root/url")?;
    ensure!(host.shell(STATE)? != before, "`setup` has changed nothing");
    if !recording(release, "undo").exists() {
        for file in SHARED.into_iter().chain([RECORD]) {
            // The output of a command is collected by lines, and these files may end without a line
            // break.
            let text = host.shell(&format!("cat {file}; echo END"))?;
            write(
                &recorded(release, file),
                text.trim_end().trim_end_matches("END"),
            )?;
        }
    }
    host.shell("dpkg --install new/*.deb")?;
    let said = host.shell("gjallarhorn-router setup --undo --yes")?;
    let after = host.shell(STATE)?;
    ensure!(after == before, "{said}\n{before}\nbecame\n{after}");
    Ok(())
}

/// What `--undo` would do with the recording in a folder, after a person has added a line to each
/// shared file.
fn planned(release: &str, added: &str) -> Result<String> {
    let folder = temporary()?;
    let root = folder.path().display();
    let record = tree::read(&recorded(release, RECORD))?
        .replace("\"path\": \"/", &format!("\"path\": \"{root}/"));
    write(Path::new(&format!("{root}{RECORD}")), &record)?;
    let record: serde_json::Value = serde_json::from_str(&record)?;
    let paths = record["files"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|file| file["path"].as_str());
    paths
        .clone()
        .try_for_each(|path| write(Path::new(path), "{}\n"))?;
    for file in SHARED {
        write(
            Path::new(&format!("{root}{file}")),
            &format!("{added}{}", tree::read(&recorded(release, file))?),
        )?;
    }
    let undo = Program::new("router", program(ROUTER)?).args(["setup", "--undo", "--dry-run"]);
    let plan = undo
        .arg(format!("--config={root}/etc/gjallarhorn/router.yaml"))
        .run(DEFAULT_TIMEOUT)?;
    for path in paths.filter(|path| !path.contains("/etc/gjallarhorn/")) {
        let folder = Path::new(path).parent().context("no folder")?.display();
        ensure!(
            plan.contains(path) || plan.contains(&format!("files in {folder}")),
            "{path} is left:\n{plan}"
        );
    }
    Ok(plan)
}

#[test]
fn the_record_of_each_release_tells_its_lines_from_those_of_a_person() -> Result<()> {
    for release in fully_recorded() {
        let (restored, edited) = (planned(release, "")?, planned(release, "# mine\n")?);
        let changed = |plan: &str| -> Vec<String> {
            // From an edited file only items are removed, and the key of an empty list stays.
            let is_change = |line: &&str| {
                line.starts_with(['-', '+'])
                    && line.contains("gjallarhorn")
                    && !line.starts_with("+++")
                    && !line.contains(" # ")
            };
            let shared = plan.split("\n--- ").filter(|diff| {
                SHARED
                    .iter()
                    .any(|file| diff.lines().take(1).any(|line| line.ends_with(file)))
            });
            shared
                .flat_map(str::lines)
                .filter(is_change)
                .map(|line| line.replace('"', ""))
                .collect()
        };
        assert!(
            changed(&restored)
                .iter()
                .any(|line| line.starts_with('-') && line.contains("gjallarhorn")),
            "{restored}"
        );
        assert_eq!(changed(&edited), changed(&restored));
        let notes = [&restored, &edited].map(|plan| {
            plan.matches("only the items that it added are removed")
                .count()
        });
        assert_eq!(notes, [0, SHARED.len()], "{restored}\n{edited}");
    }
    Ok(())
}
